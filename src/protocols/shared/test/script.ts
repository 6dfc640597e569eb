import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { readScript } from '../../../engine/scenario/read-script';
import type { Script } from '../../../engine/scenario/script';

/** Reads a scenario without mistakes. */
export function scriptOf<P extends ProtocolTypes>(
  text: string,
  entries: readonly ProtocolEntry<P>[],
  file = 'test.txt',
): Script<P> {
  const read = readScript({ file, text }, entries);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.script;
}
