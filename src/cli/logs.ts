import { createReadStream } from 'node:fs';
import { sep } from 'node:path';
import type { Readable } from 'node:stream';
import { createTranslator, provideTexts } from '../engine/i18n/translator';
import { logsHome } from '../features/real-logs/model/home';
import { jsonOf } from '../features/real-logs/model/json';
import { readLogs } from '../features/real-logs/model/read-logs';
import { sharedCatalogue } from '../features/real-logs/model/sentences';
import { storyText } from '../features/real-logs/model/story-text';
import { systems } from '../features/real-logs/systems';
import type { Request } from './arguments';
import type { Answer } from './contract';
import { errorCode } from './error-code';
import { protocolTexts } from './load-texts';
import { refuse } from './refuse';

/** Says what the logs of a real cluster show. Its status is 0 whatever that is. */
export async function logs(
  { files, format, language }: Extract<Request, { type: 'logs' }>,
  input: () => Readable,
): Promise<Answer> {
  for (const { catalogue, home } of [{ catalogue: sharedCatalogue, home: logsHome }, ...systems])
    provideTexts(language, { [catalogue]: protocolTexts({ home }, language) });
  let file = '';
  async function* chunksOf(path: string): AsyncGenerator<Uint8Array> {
    file = path;
    yield* path === '-' ? input() : createReadStream(path);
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
