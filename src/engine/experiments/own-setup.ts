import type { ProtocolEntry } from '../contract/entry';
import type { Cluster } from '../runs/before-joins';
import { asRead } from '../runs/front-matter-text';
import { resizedCluster } from '../runs/resized-cluster';
import { readParts } from '../scenario/script';
import { type Checked, type Fields, refusal } from './chart-spec';
import { hasOutages, heartbeatKeys, serversOf } from './has-outages';

/** The servers of a cluster as `ChartSpec.setup`. Each run gets its own seed, and all servers boot at its start. */
export function setupOf({ entry, setup }: Cluster): Checked<Fields> {
  if (!hasOutages(entry)) return refusal('protocol', { found: entry.protocol.id });
  if (setup.code !== undefined) return refusal('code');
  const { seed: _seed, start: _start, ...written } = entry.dialect.writeSetup(setup);
  const fields = asRead({ protocol: serversOf(entry).protocol.id, ...written });
  return { ok: true, value: entry.replaced ? knownTo(entry.replaced, fields) : fields };
}

/** Leaves out the settings of clients, which the servers alone would refuse. */
function knownTo(entry: ProtocolEntry, { protocol, ...fields }: Fields): Fields {
  const read = entry.dialect.readSetup(fields);
  const known = read.ok ? fields : read.problems.reduce((rest, { path }) => without(rest, path), fields);
  return { protocol, ...known };
}

function without(fields: Fields, [first, ...path]: readonly (string | number)[]): Fields {
  const { [String(first)]: value, ...others } = fields;
  const rest = path.length === 0 ? {} : without(Object(value), path);
  // A scenario file must not have a key without a value.
  return Object.keys(rest).length === 0 ? others : { ...others, [String(first)]: rest };
}

/** A setup from a link can contain anything. */
export function clusterFrom(setup: Fields, entries: readonly ProtocolEntry[]): Checked<Cluster> {
  if ('code' in setup) return refusal('code');
  const read = readParts({ file: 'setup', parts: { fields: asRead(setup), firstLine: 1, lines: [] } }, entries);
  if (!read.ok) return refusal('damagedSetup');
  const { entry } = read.script;
  return entry.protocol.id in heartbeatKeys
    ? { ok: true, value: read.script }
    : refusal('protocol', { found: entry.protocol.id });
}

/** What the menu Cluster would start for this size. */
export function resizedSetup(cluster: Cluster, count: number): Fields {
  const { title: _title, opens: _opens, start: _start, ...fields } = resizedCluster(cluster, { count }).parts.fields;
  return fields;
}
