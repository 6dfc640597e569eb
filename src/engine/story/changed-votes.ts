import { isToken, type Place } from '../contract/story';
import type { Instant, ProcessId } from '../kernel/ids';
import { slice } from '../kernel/vector';
import { type Interval, idleAbove } from './pacing';
import type { Lane } from './telling';

/** The seconds before a changed vote. The changes of a large election share `all`. */
const voteSeconds = { each: 0.9, all: 3.6 };

/** A card changes its vote at `to`. The time before it begins at the previous change, or when the card got its old vote. */
export interface ChangedVote extends Interval {
  readonly process: ProcessId;
  /** The seconds that this time needs, so that the user sees the old vote, and one change after the other. */
  readonly least: number;
}

/** The candidate on the card of a process that is voting. */
export const voteIn = ({ life, stance }: Place): string | null =>
  (life === 'up' && stance.filter(isToken).find(({ form }) => form === 'vote')?.label) || null;

/** All changes of a run, in order. `usual` is a normal latency. */
export function changedVotes(lanes: readonly Lane[], usual: number): readonly ChangedVote[] {
  const elections: HeldVote[][] = [];
  for (const held of lanes.flatMap(replacedVotes).sort((a, b) => a.to - b.to)) {
    const previous = elections.at(-1)?.at(-1)?.to;
    const change = previous !== undefined && previous > held.from ? { ...held, from: previous } : held;
    if (previous === undefined || held.to - previous > idleAbove * usual) elections.push([]);
    elections.at(-1)?.push(change);
  }
  return elections.flatMap((changes) => {
    const least = Math.min(voteSeconds.each, voteSeconds.all / changes.length);
    return changes.map((change) => ({ ...change, least }));
  });
}

type HeldVote = Omit<ChangedVote, 'least'>;

/** For how long a card has shown each vote that another one replaces. */
function replacedVotes({ id, spans }: Lane): readonly HeldVote[] {
  const replaced: HeldVote[] = [];
  let held: { readonly vote: string; readonly from: Instant } | null = null;
  for (const { at, place } of slice(spans)) {
    const vote = voteIn(place);
    if (held !== null && vote === held.vote) continue;
    if (held !== null && vote !== null) replaced.push({ process: id, from: held.from, to: at });
    held = vote === null ? null : { vote, from: at };
  }
  return replaced;
}
