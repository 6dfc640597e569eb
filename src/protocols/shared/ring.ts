import type { Ring } from '../../engine/contract/ring';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import type { Sentence } from '../../engine/kernel/sentence';
import { isRunning, type Process } from '../../engine/kernel/world';

/** The ring of a timer, if that runs. The text of its meaning has the id of its name, followed by `.meaning`. */
export function ringOf<P extends ProtocolTypes>(
  owner: Process<P> | undefined,
  timer: P['timer'],
  name: Sentence,
  longestMs: number | null = null,
): Ring | null {
  if (!isRunning(owner) || owner.timers[timer] === undefined) return null;
  return { owner: owner.id, timer, name, meaning: { ...name, id: `${name.id}.meaning` }, longestMs };
}
