import type { Place } from '../../engine/contract/story';
import { at, lowerBound } from '../../engine/kernel/vector';
import { voteIn } from '../../engine/story/changed-votes';
import type { Lane } from '../../engine/story/telling';

/** For whom a process voted before its present vote. Null if it has not changed its vote. */
export function voteBefore(lane: Lane | undefined, place: Place, now: number): string | null {
  const present = voteIn(place);
  if (lane === undefined || present === null) return null;
  for (let i = lowerBound(lane.spans, (span) => span.at > now) - 1; i >= 0; i--) {
    const span = at(lane.spans, i);
    const vote = span === undefined ? null : voteIn(span.place);
    if (vote !== present) return vote;
  }
  return null;
}
