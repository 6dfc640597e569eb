import type { ProtocolEntry } from '../contract/entry';
import type { AnyTrace } from '../runs/any-trace';
import { htmlFile } from './report/html';
import { markdownOf } from './report/markdown';
import { titleOf } from './report/opening';
import { reportOf } from './report/report';
import { reportParts, type WriteOptions } from './write-options';

export function writeMarkdown(trace: AnyTrace, entry: ProtocolEntry, options: WriteOptions): Generator<string> {
  const parts = (options.parts ?? reportParts).filter((part) => part !== 'diagram');
  return markdownOf(reportOf({ trace, entry, words: options.words }, { ...options, parts }));
}

export function writeHtml(trace: AnyTrace, entry: ProtocolEntry, options: WriteOptions): Generator<string> {
  const { title, words, language = 'en' } = options;
  const run = { trace, entry, words };
  return htmlFile(reportOf(run, options), titleOf(run, title).inOneLine, language);
}
