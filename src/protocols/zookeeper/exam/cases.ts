import type { Case, Draw } from '../../../engine/contract/exam';
import { majorityOf, nearbyNumbers, oneOf, shuffled } from '../../shared/draws';

type PlainVote = Readonly<Record<'epoch' | 'zxid' | 'id', number>>;

/** A log ends in the epoch of its server, or else with the older history that all servers share. */
export function voteBeats(draw: Draw, size: number): Case {
  const [nextEpoch, nextCounter] = [nearbyNumbers(draw, size), nearbyNumbers(draw, size)];
  const epochs = [nextEpoch(), nextEpoch()] as const;
  const older = Math.min(...epochs) - 1;
  const inherited = older === 0 ? 0 : older * 2 ** 32 + nextCounter();
  // The bit operators of JavaScript take such a counter for negative.
  const counter = (): number => nextCounter() + (size > 10 ? oneOf(draw, [0, 2 ** 31]) : 0);
  const vote = (epoch: number): PlainVote => ({
    epoch,
    zxid: draw(0, 2) === 0 ? inherited : epoch * 2 ** 32 + counter(),
    id: draw(1, size + 3),
  });
  const [theirs, other] = [vote(epochs[0]), vote(oneOf(draw, epochs))];
  const mine = other.id === theirs.id ? theirs : other;
  return [{ theirs, mine }, (theirs.epoch - mine.epoch || theirs.zxid - mine.zxid || theirs.id - mine.id) > 0];
}

/** The leader stops counting at a majority. Its own disk can be the slowest. */
export function commitsProposal(draw: Draw, size: number): Case {
  const voters = draw(2, size + 2);
  const count = draw(1, majorityOf(voters));
  const ids = Array.from({ length: voters }, (_, i) => i + 1);
  const acks = shuffled(draw, ids)
    .slice(0, count)
    .sort((a, b) => a - b);
  return [{ acks, leader: draw(1, voters), voters }, count === majorityOf(voters)];
}
