import type { Past } from '../../../engine/contract/story';
import type { Act } from '../../../engine/kernel/act';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { at } from '../../../engine/kernel/vector';

/** After this many steps, the reader has forgotten what happened to a message. */
export const longestGap = 300;

/** The steps of the acts of one type that the reader still remembers, the newest first. */
export function recentActs<P extends ProtocolTypes>(
  { interventions, steps }: Past<P>,
  type: Act<P>['type'],
): readonly number[] {
  const found: number[] = [];
  for (let i = interventions.length - 1; ; i--) {
    const done = at(interventions, i);
    if (done === undefined || done.step < steps.length - longestGap) return found;
    if (done.act.type === type) found.push(done.step);
  }
}
