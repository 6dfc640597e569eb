import type { ProtocolEntry } from '../contract/entry';
import type { AnyTrace } from '../runs/any-trace';
import { htmlFile } from './report/html';
import { markdownOf } from './report/markdown';
import { titleOf } from './report/opening';
import { reportOf } from './report/report';
import type { WriteOptions } from './write-options';

export const writeMarkdown = (trace: AnyTrace, entry: ProtocolEntry, options: WriteOptions): Generator<string> =>
  markdownOf(reportOf({ trace, entry, words: options.words }, options, { hasDiagram: false }));

export function writeHtml(trace: AnyTrace, entry: ProtocolEntry, options: WriteOptions): Generator<string> {
  const { title, words, language = 'en' } = options;
  const run = { trace, entry, words };
  return htmlFile(reportOf(run, options), titleOf(run, title).inOneLine, language);
}
