import { type RunFormat, writeRun } from '../../src/engine/trace-formats/write-run';
import { writeSvg } from '../../src/engine/trace-formats/write-svg';
import { runChecksum } from '../../src/engine/trace-formats/write-trace';
import { english, entry } from '../scenarios/entry';
import { type RunName, runOf, traceFile } from './runs';

type Data = Record<string, unknown>;
const isData = (value: unknown): value is Data => typeof value === 'object' && value !== null;

/** A valid file with other values at these paths. Its checksum of the run fits. */
export function forged(changes: Readonly<Record<string, unknown>> = {}, name: RunName = 'requests'): string {
  const file: Data = traceFile(runOf(name));
  for (const [path, value] of Object.entries(changes)) put(file, path.split('.'), value);
  const { protocol, setup, interventions, violations } = file;
  const sealed = Array.isArray(interventions) && Array.isArray(violations);
  if (sealed) file.runChecksum = runChecksum({ protocol: String(protocol), setup, interventions, violations, from: 0 });
  return JSON.stringify(file, null, 1);
}

function put(data: Data, [key = '', ...rest]: readonly string[], value: unknown): void {
  const inner = data[key];
  if (rest.length > 0 && isData(inner)) put(inner, rest, value);
  else if (value === undefined) delete data[key];
  else data[key] = value;
}

export const acting = (act: Readonly<Record<string, unknown>>): string => forged({ 'interventions.0.act': act });

const annotator = await entry.annotator?.();

const options = { title: 'A run', words: english.words, annotator };

export const written = (format: RunFormat | 'svg', name: RunName = 'requests'): string =>
  format === 'svg'
    ? writeSvg(runOf(name), entry, options)
    : [...writeRun(format, runOf(name), entry, options)].join('');

export function events(change: (lines: string[]) => void): string {
  const lines = written('events').split('\n');
  change(lines);
  return lines.join('\n');
}
