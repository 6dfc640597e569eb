import { createReadStream } from 'node:fs';
import { basename } from 'node:path';
import type { AddOnCommand } from '../../cli/add-ons';
import { errorCode } from '../../cli/error-code';
import { protocolTexts } from '../../cli/load-texts';
import { refuse } from '../../cli/refuse';
import { createTranslator, provideTexts } from '../../i18n/translator';
import { logsHome } from '../../logs/home';
import { jsonOf } from '../../logs/json';
import { readLogs } from '../../logs/read-logs';
import { sharedCatalogue } from '../../logs/sentences';
import { storyText } from '../../logs/story-text';
import { systems } from './systems';

/** Says what the logs of a real cluster show. Its status is 0 whatever that is. */
export const command: AddOnCommand = async ({ files, format, language }, input) => {
  if (format !== null && format !== 'story' && format !== 'json')
    return refuse(language, 'logs-add-on.badFormat', { found: format });
  if (files.length === 0) return refuse(language, 'logs-add-on.noLogs');
  for (const { catalogue, home } of [{ catalogue: sharedCatalogue, home: logsHome }, ...systems])
    provideTexts(language, { [catalogue]: protocolTexts({ home }, language) });
  let file = '';
  async function* chunksOf(path: string): AsyncGenerator<Uint8Array> {
    file = path;
    yield* path === '-' ? input() : createReadStream(path);
  }
  const named = [...new Set(files)].map((path) => ({ name: basename(path), chunks: chunksOf(path) }));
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
};
