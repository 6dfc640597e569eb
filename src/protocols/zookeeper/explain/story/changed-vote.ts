import type { Cause } from '../../../../engine/contract/cause';
import { isShipped } from '../../../../engine/kernel/code';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { processOf, type World } from '../../../../engine/kernel/world';
import type { ZooKeeper } from '../../model/state';
import { contextOf } from '../ensemble';
import { contestIn } from './election-claims';
import { voteCause } from './vote-cause';

/** Why the new vote of a server beats the one that it has given up. */
export function changedVoteCause(
  process: ProcessId,
  before: World<ZooKeeper>,
  after: World<ZooKeeper>,
): Cause | undefined {
  const [old, now] = [before, after].map((world) => contextOf(processOf(world, process))?.election);
  // With weights or with other rules, more than the three values of a vote can decide.
  if (!old || !now || !isShipped(after.setup) || after.setup.config.groups !== null) return undefined;
  // In a new round, a server forgets its last vote, and compares with its own.
  const [winner, loser] = [now.proposal, now.round === old.round ? old.proposal : now.initial];
  if (winner.leader === loser.leader) return undefined;
  const cause = voteCause(after, [], { winner, loser, contest: contestIn(after, [loser], winner) });
  return cause && { ...cause, process };
}
