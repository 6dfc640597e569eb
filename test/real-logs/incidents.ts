import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { gunzipSync } from 'node:zlib';
import { answer } from '../../src/cli/answer';
import { readArguments } from '../../src/cli/arguments';
import { createTranslator } from '../../src/engine/i18n/translator';
import { jsonOf } from '../../src/features/real-logs/model/json';
import { readLogs } from '../../src/features/real-logs/model/read-logs';
import { storyText } from '../../src/features/real-logs/model/story-text';
import { systems } from '../../src/features/real-logs/systems';

export const folder = join(import.meta.dirname, 'testdata');

/** Recorded and written logs, with what really happened. testdata/README.md describes them. */
export const incidents = readdirSync(folder)
  .filter((name) => name !== 'README.md' && !name.startsWith('.'))
  .map((name) => {
    const truth = JSON.parse(readFileSync(join(folder, name, 'truth.json'), 'utf8'));
    const textOf = (file) => gunzipSync(readFileSync(join(folder, name, `${file}.gz`))).toString();
    return { name, truth, texts: Object.fromEntries(truth.files.map((file) => [file, textOf(file)])) };
  });

export const textsOf = (name) => incidents.find((each) => each.name === name).texts;

/** Reads texts, by the names of their files. */
export const read = (texts) =>
  readLogs(
    Object.entries(texts).map(([name, text]) => ({ name, chunks: [Buffer.from(text)] })),
    systems,
  );

export async function reportOn(texts) {
  const answer = await read(texts);
  if (!answer.ok) throw new Error(answer.problem.id);
  return answer.report;
}

export const jsonOn = async (texts) => jsonOf(await reportOn(texts));

export async function storyOf(text, language = 'en') {
  const input = Readable.from([Buffer.from(text)]);
  const { output } = await answer(readArguments(['logs', '-', '--language', language]), { input });
  return [...output].join('');
}

/** The short logs in a folder of `excerpts`, by their names. */
export function excerptsIn(name) {
  const home = join(import.meta.dirname, 'excerpts', name);
  return Object.fromEntries(
    readdirSync(home).map((file) => [file.replace('.gz', ''), gunzipSync(readFileSync(join(home, file))).toString()]),
  );
}

export const eachLog = (texts, change) =>
  Object.fromEntries(Object.entries(texts).map(([name, text], i) => [name, change(text, i)]));

/** Moves all stamps of a log. */
export const shifted = (text, seconds) =>
  text.replace(/(\d{4})([-/])(\d\d)[-/](\d\d)([ T])(\d\d:\d\d:\d\d)/g, (_, year, dash, month, day, blank, time) => {
    const moved = new Date(Date.parse(`${year}-${month}-${day}T${time}Z`) + seconds * 1000).toISOString();
    return moved.slice(0, 10).replaceAll('-', dash) + blank + moved.slice(11, 19);
  });

/** The story of several logs. */
export async function storyOn(texts, language = 'en') {
  // The command provides the texts.
  await answer(readArguments(['logs', '-', '--language', language]), { input: Readable.from([]) });
  return [...storyText(await reportOn(texts), createTranslator(language))].join('');
}

export const leadersIn = ({ leaders }) => leaders.map(({ id, epoch }) => `${id} in ${epoch}`);
export const findingsIn = ({ findings }) => findings.map(({ kind, id }) => `${kind} ${id}`);
