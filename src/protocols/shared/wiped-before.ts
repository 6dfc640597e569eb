import type { Past } from '../../engine/contract/story';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import { toArray } from '../../engine/kernel/vector';

/** The names of all processes whose disks were erased up to a step. Any of them can be the cause of a property that breaks there. */
export function wipedBefore<P extends ProtocolTypes>(
  { interventions, setup }: Past<P>,
  last: number,
): readonly string[] {
  const wiped = toArray(interventions).flatMap(({ act, step }) =>
    act.type === 'wipe' && step <= last ? act.process : [],
  );
  return setup.processes.flatMap(({ id, name }) => (wiped.includes(id) ? name : []));
}
