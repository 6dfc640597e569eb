import { isShipped } from '../../../../engine/kernel/code';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import type { Vote } from '../../model/messages';
import { isQuorum } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import { contextOf, placeOf, voteOf } from '../ensemble';
import type { Claim } from './kinds';
import type { Overtaken } from './overtaken';
import { overviewOf } from './overview';
import { say, surprisingFact } from './say';

/** Says that a quorum had voted for another server, and that this vote has taken some of those voters away. */
export function overturned(
  world: World<ZooKeeper>,
  vote: Vote,
  overtaken?: Overtaken,
): Pick<Claim, 'says' | 'because'> | null {
  const before = isShipped(world.setup) ? overtaken?.majority() : null;
  const former = before ? processOf(world, before.favourite) : undefined;
  const beaten = contextOf(former)?.election.initial;
  if (!before || !beaten || placeOf(former)?.state !== 'LOOKING') return null;
  const { config } = overviewOf(world);
  const choiceOf = (id: ProcessId): ProcessId | undefined => voteOf(processOf(world, id))?.leader;
  if (!before.voters.some((id) => choiceOf(id) === vote.leader)) return null;
  const isOver = !isQuorum(
    config,
    config.voters.filter((id) => choiceOf(id) === before.favourite),
  );
  const newer = vote.peerEpoch > beaten.peerEpoch ? 'epoch' : vote.zxid > beaten.zxid ? 'zxid' : 'id';
  const names = { name: nameIn(world, vote.leader), former: nameIn(world, before.favourite) };
  return {
    says: say('claim.late.best', { ...names, isOver }),
    because: surprisingFact('overturns', { ...names, isOver, by: config.variant === 'paper' ? 'id' : newer }),
  };
}
