import { createReadStream } from 'node:fs';
import { sep } from 'node:path';
import { createTranslator, provideTexts } from '../engine/i18n/translator';
import { logsHome } from '../features/real-logs/model/home';
import { jsonOf } from '../features/real-logs/model/json';
import { readLogs } from '../features/real-logs/model/read-logs';
import { sharedCatalogue } from '../features/real-logs/model/sentences';
import { storyText } from '../features/real-logs/model/story-text';
import { systems } from '../features/real-logs/systems';
import type { Request } from './arguments';
import type { Answer, Terminal } from './contract';
import { errorCode } from './error-code';
import { protocolTexts } from './load-texts';
import { showProgress } from './progress';
import { refuse } from './refuse';

/** Says what the logs of a real cluster show. Its status is 0 whatever that is. */
export async function logs(
  { files, format, language }: Extract<Request, { type: 'logs' }>,
  input: () => Terminal['input'],
): Promise<Answer> {
  for (const { catalogue, home } of [{ catalogue: sharedCatalogue, home: logsHome }, ...systems])
    provideTexts(language, { [catalogue]: protocolTexts({ home }, language) });
  let file = '';
  let bytes = 0;
  const isTyped = files.includes('-') && input().isTTY === true;
  async function* chunksOf(path: string): AsyncGenerator<Uint8Array> {
    file = path;
    for await (const chunk of path === '-' ? input() : createReadStream(path)) {
      bytes += chunk.length;
      if (!isTyped) showProgress('cli.progress.logs', { megabytes: Math.floor(bytes / 1e6) });
      yield chunk;
    }
  }
  const named = [...new Set(files)].map((path) => ({ name: path.replaceAll(sep, '/'), chunks: chunksOf(path) }));
  const read = await readLogs(named, systems).catch(errorCode);
  if (typeof read === 'string') {
    const id = read === 'ENOENT' ? 'traceMissing' : read === 'EISDIR' ? 'fileIsDirectory' : 'fileUnreadable';
    return refuse(language, `cli.${id}`, { file, reason: read });
  }
  if (!read.ok) return refuse(language, read.problem.id, read.problem.values);
  const { report } = read;
  const output =
    format === 'json'
      ? [`${JSON.stringify(jsonOf(report), null, 2)}\n`]
      : storyText(report, createTranslator(language));
  return { status: 0, output, errors: [] };
}
