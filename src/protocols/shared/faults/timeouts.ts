import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import type { Trace } from '../../../engine/kernel/trace';
import { last, slice } from '../../../engine/kernel/vector';

/** A test for the messages of these types. */
export const ofTypes =
  (...types: readonly string[]) =>
  ({ type }: { readonly type: string }): boolean =>
    types.includes(type);

/** Whether no leader serves, or several have come since the last act. `milestone` marks a new leader. */
export function lacksLeader<P extends ProtocolTypes>(
  { interventions, milestones }: Trace<P>,
  { isServed, milestone }: { readonly isServed: boolean; readonly milestone: string },
): 'leader' | null {
  const acted = last(interventions)?.step ?? -1;
  const leaders = [...slice(milestones)].filter((each) => each.step > acted && each.milestone === milestone);
  return !isServed || leaders.length > 1 ? 'leader' : null;
}
