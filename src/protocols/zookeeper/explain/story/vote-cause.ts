import type { Cause } from '../../../../engine/contract/cause';
import type { Contest } from '../../../../engine/contract/contest';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { contestCause } from '../../../shared/contest-cause';
import type { Vote } from '../../model/messages';
import type { ZooKeeper } from '../../model/state';
import { voteOf } from '../ensemble';
import { reportsWholeLog } from './basis';
import { say } from './say';

interface Rivals {
  readonly winner: Vote;
  readonly loser: Vote | null;
  /** Null if only the ids count. */
  readonly contest: Contest | null;
}

/** Why a vote wins, on the card of the rival that must give up its own. If that has left the election, one of its voters must. */
export function voteCause(
  world: World<ZooKeeper>,
  voters: readonly ProcessId[],
  { winner, loser, contest }: Rivals,
): Cause | undefined {
  if (loser === null) return undefined;
  const process = voters.includes(loser.leader)
    ? loser.leader
    : (voters.find((id) => voteOf(processOf(world, id))?.leader === loser.leader) ?? winner.leader);
  if (contest !== null && !contest.rows.at(-1)?.decides)
    return contestCause(process, contest, [say('cause.epoch'), say('cause.zxid')]);
  if (winner.leader < loser.leader) return undefined;
  const ids = [nameIn(world, winner.leader), '>', nameIn(world, loser.leader)];
  // If a vote can hide writes, equal votes do not mean equal logs.
  const tie = say(reportsWholeLog(world.setup.rulesOff) ? 'cause.sameLog' : 'cause.sameZxid');
  return { process, lines: [[contest === null ? say('cause.onlyId') : tie, ...ids], [say('cause.id'), ...ids], ids] };
}
