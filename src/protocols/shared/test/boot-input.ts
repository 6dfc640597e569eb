import type { ProtocolEntry } from '../../../engine/contract/entry';

/** The input of the machine of one process. `fields` describe its cluster, as the front matter of a scenario does. */
export function bootInput({ dialect }: ProtocolEntry, name: string, fields = {}) {
  const { config, rulesOff, processes } = dialect.readSetup(fields).value;
  const { id, kind, stable } = processes.find((process) => process.name === name);
  return { self: id, kind, config, rulesOff, stable };
}
