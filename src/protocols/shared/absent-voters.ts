import type { Absent } from '../../engine/contract/elections';
import type { ProcessId } from '../../engine/kernel/ids';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import { type Process, positionOf, sidesOf, type World } from '../../engine/kernel/world';

interface Election<P extends ProtocolTypes> {
  readonly winner: Process<P>;
  readonly voters: readonly ProcessId[];
  readonly formerLeader: ProcessId | undefined;
  /** Positive if the disk of the first is the better one for a leader. */
  compare(a: Process<P>, b: Process<P>): number;
  /** What makes a better disk better than that of the winner. By default, that is its log. */
  newer?(server: Process<P>): Absent['newer'];
}

/** Who could not take part in the election that ends in this world. If only they have a better disk than the winner, only the best one. */
export function absentVoters<P extends ProtocolTypes>(world: World<P>, election: Election<P>): Absent | null {
  const { winner, voters, formerLeader, compare, newer } = election;
  const sides = sidesOf(world, 1);
  const causeOf = ({ id, status }: Process<P>): Absent['cause'] | null => {
    if (status !== 'up') return status === 'paused' ? 'paused' : 'down';
    return sides[positionOf(world, id)] === sides[positionOf(world, winner.id)] ? null : 'cut';
  };
  const absent = world.processes.filter((each) => voters.includes(each.id) && causeOf(each) !== null);
  const best = absent.toSorted(compare).at(-1);
  if (best === undefined) return null;
  const cause = causeOf(best) ?? 'mixed';
  // If a better disk has taken part and lost, the absence of another one explains nothing.
  const isBetter = (each: Process<P>): boolean => voters.includes(each.id) && compare(each, winner) > 0;
  const hasBeatenBetter = world.processes.some((each) => isBetter(each) && causeOf(each) === null);
  if (isBetter(best) && !hasBeatenBetter) return { processes: [best.id], cause, newer: newer?.(best) ?? 'log' };
  // Its loss is the reason for the election, and the story has just told that.
  if (absent.every(({ id }) => id === formerLeader)) return null;
  const isAlike = absent.every((each) => causeOf(each) === cause);
  return { processes: absent.map(({ id }) => id), cause: isAlike ? cause : 'mixed', newer: null };
}
