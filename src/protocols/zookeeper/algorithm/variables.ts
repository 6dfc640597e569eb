import type { Value } from '../../../engine/contract/algorithm';
import { slice } from '../../../engine/kernel/vector';
import type { Setup } from '../../../engine/kernel/world';
import { namesOf } from '../../shared/algorithm';
import { tallyText } from '../../shared/line-values';
import type { ServerSnapshot, ZooKeeper } from '../model/state';
import { shortZxid } from '../model/zxid';
import { voteText, zxidsText } from './reading';

/** What a server works with in its present phase. */
export function variables(
  { value, context }: ServerSnapshot,
  setup: Setup<ZooKeeper>,
): Readonly<Record<string, Value>> {
  const { role, election, stable } = context;
  const { acceptedEpoch, currentEpoch } = stable;
  const lastZxid = shortZxid(context.lastProcessed);
  const always = { acceptedEpoch, currentEpoch, lastZxid };
  if ('looking' in value)
    return {
      logicalclock: election.round,
      proposal: voteText(setup, election.proposal),
      recvset: tallyText(Object.values(election.received).map(({ leader }) => String(namesOf(setup, leader)))),
      ...always,
    };
  if (role === null) return always;
  if (role.type === 'leader') {
    if (!role.serves) return { epoch: role.epoch, ...always };
    return {
      epoch: role.epoch,
      lastZxid,
      lastProposed: shortZxid(role.lastProposed),
      lastCommitted: shortZxid(role.lastCommitted),
      outstanding: zxidsText(role.outstanding.map(({ txn }) => txn.zxid)),
    };
  }
  const learner = { leader: namesOf(setup, role.leader), ...always };
  if (Object.values(value).includes('synchronization'))
    return {
      ...learner,
      packetsNotLogged: zxidsText(role.unlogged.map(({ zxid }) => zxid)),
      packetsCommitted: zxidsText(role.committed),
    };
  return { ...learner, pendingTxns: zxidsText([...slice(stable.history, context.applied)].map(({ zxid }) => zxid)) };
}
