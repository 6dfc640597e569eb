import type { ProtocolEntry } from '../contract/entry';
import type { Past } from '../contract/story';
import type { Instant } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import { at, lowerBound } from '../kernel/vector';
import type { Timing } from '../kernel/world';
import { durationText } from '../text/duration-text';
import type { Telling } from './telling';

/** A time in which no write could commit. Only the user can end one that is `ongoing`. */
export type Outage =
  | { readonly state: 'running' | 'ongoing'; readonly from: Instant }
  | { readonly state: 'over'; readonly from: Instant; readonly to: Instant };

/** The newest outage at the end of `past`. The telling can be that of a longer run. The first election is no outage. */
export function outageOf<P extends ProtocolTypes>(
  past: Past<P>,
  { story, dialect }: Pick<ProtocolEntry<P>, 'story' | 'dialect'>,
  { writable }: Pick<Telling, 'writable'>,
): Outage | null {
  const { world } = past.head;
  const count = lowerBound(writable, (change) => change > world.now);
  const newest = at(writable, count - 1);
  const from = startOfOutage(past, writable, count - 1 - (count % 2));
  if (from === undefined || newest === undefined) return null;
  if (count % 2 === 1) return { state: 'over', from, to: newest };
  const needsUser =
    world.hand !== undefined || story.receipts?.availability?.(world) === 'stuck' || dialect.isSettled(past);
  return { state: needsUser ? 'ongoing' : 'running', from };
}

/** The time that one write can need: two messages and two disk writes. A leader that falls sooner has not ended an outage. */
export const shortestService = ({ latency, disk }: Timing): number => 2 * (latency[1] + disk[1]);

/** `index` is that of an instant at which writes became impossible. An act always begins an outage of its own. */
function startOfOutage<P extends ProtocolTypes>(
  past: Past<P>,
  writable: Telling['writable'],
  index: number,
): Instant | undefined {
  const { interventions, setup } = past;
  for (let i = index; i > 0; i -= 2) {
    const [since, until] = [at(writable, i - 1) ?? 0, at(writable, i) ?? 0];
    const act = at(
      interventions,
      lowerBound(interventions, (each) => each.at >= since - 1),
    );
    const isOwn = until - since >= shortestService(setup.timing) || (act !== undefined && act.at <= until);
    if (isOwn) return at(writable, i);
  }
  return undefined;
}

/** "Last outage" and "250 ms". A running outage counts up to `now`. */
export function outageText(outage: Outage, now: Instant): { readonly label: Sentence; readonly value: Sentence } {
  const isOver = outage.state === 'over';
  const text = durationText(Math.max(0, (isOver ? outage.to : now) - outage.from));
  return {
    label: { id: isOver ? 'story.outage.last' : 'story.outage', values: {} },
    value:
      outage.state === 'ongoing' ? { id: 'story.outage.ongoing', values: {} } : { id: 'story.plain', values: { text } },
  };
}
