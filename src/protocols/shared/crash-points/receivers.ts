import type { Progress } from '../../../engine/contract/crash-point';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { isCut, processOf } from '../../../engine/kernel/world';

/** Those of `ids` that the leader can reach, in the order in which they may get the request. "Try again" begins with the next one. */
export function receivers<P extends ProtocolTypes>(
  { first, leader, attempt }: Omit<Progress<P>, 'victim'>,
  ids: readonly ProcessId[],
): readonly ProcessId[] {
  const others = ids.filter(
    (id) => id !== leader && processOf(first, id)?.status === 'up' && !isCut(first, leader, id),
  );
  const shift = attempt % Math.max(1, others.length);
  return [...others.slice(shift), ...others.slice(0, shift)];
}
