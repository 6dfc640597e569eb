import type { ProtocolEntry } from '../contract/entry';
import { oncePer } from '../kernel/once-per';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Setup } from '../kernel/world';
import type { Parts } from './parts';
import type { Diagnostic, Place } from './problem';
import { type ReadLine, type ReadText, readerFor, readLine } from './read-command';
import { readHeader, readParts } from './script';

// A chart, or the homework of a class, has hundreds of runs that differ only in their seed. They share what has been read.

/** What front matter describes, for a run whose commands come one at a time. */
export interface ClusterReading {
  readonly entry: ProtocolEntry;
  readonly setup: Setup<ProtocolTypes>;
  readonly readCommand: (line: string) => ReadLine<ProtocolTypes>;
}

const mostClusters = 128;
/** A probe can try several hundred numbers. */
const mostLines = 1024;

const readingsFor = oncePer((_entries: readonly ProtocolEntry[]) => new Map<string, ClusterReading>());

/** Reads front matter. Its first mistake is reported at `place`. */
export function readCluster(
  fields: Parts['fields'],
  entries: readonly ProtocolEntry[],
  place: Place,
): ReadText<ClusterReading> {
  // Any other seed stays in the key, so the dialect judges it.
  const seed = typeof fields.seed === 'string' && /^[1-9]\d{0,8}$/.test(fields.seed) ? Number(fields.seed) : null;
  const key = JSON.stringify(seed === null ? [fields] : { ...fields, seed: '' });
  const readings = readingsFor(entries);
  const known = readings.get(key);
  if (known !== undefined)
    return { ok: true, value: seed === null ? known : { ...known, setup: { ...known.setup, seed } } };
  const parts = { fields, firstLine: 1, lines: [] };
  const read = readParts({ file: place.file, parts, locate: () => place }, entries);
  if (!read.ok) return { ok: false, problem: read.problems[0] as Diagnostic };
  const { entry, setup } = read.script;
  const reading = { entry, setup, readCommand: commandReader(entry, setup, readHeader(fields).revision) };
  if (readings.size >= mostClusters) readings.clear();
  readings.set(key, reading);
  return { ok: true, value: reading };
}

function commandReader(
  entry: ProtocolEntry,
  setup: Setup<ProtocolTypes>,
  revision: number,
): ClusterReading['readCommand'] {
  const reader = readerFor(entry, setup, revision);
  const lines = new Map<string, ReadLine<ProtocolTypes>>();
  return (line) => {
    const known = lines.get(line);
    if (known !== undefined) return known;
    const read = readLine(reader, line, { file: '', line: 1 });
    if (lines.size >= mostLines) lines.clear();
    lines.set(line, read);
    return read;
  };
}
