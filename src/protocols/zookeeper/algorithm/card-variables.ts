import type { Variables } from '../../../engine/contract/algorithm';
import { slice } from '../../../engine/kernel/vector';
import { isRunning, type Process, type Setup } from '../../../engine/kernel/world';
import { namesOf, none } from '../../shared/algorithm';
import { lastZxidOf } from '../model/data/database';
import type { ZooKeeper } from '../model/state';
import { shortZxid } from '../model/zxid';
import { zxidsText } from './reading';

/** By the names in QuorumPeer, FastLeaderElection, Leader, FollowerZooKeeperServer, DataTree and FileTxnLog. */
export function cardVariables(server: Process<ZooKeeper>, setup: Setup<ZooKeeper>): Variables {
  const stable = isRunning(server) ? server.state.context.stable : server.disk.stable;
  const epochs = { acceptedEpoch: stable.acceptedEpoch, currentEpoch: stable.currentEpoch };
  if (!isRunning(server)) return { myid: server.id, ...epochs, lastLoggedZxid: shortZxid(lastZxidOf(stable)) };
  const { value, context } = server.state;
  const { role, election } = context;
  const always = { ...epochs, lastProcessedZxid: shortZxid(context.lastProcessed) };
  if ('looking' in value) {
    // An observer proposes nobody.
    const { leader, zxid } = election.proposal;
    return {
      ...always,
      logicalclock: election.round,
      proposedLeader: namesOf(setup, leader < 0 ? null : leader),
      proposedZxid: leader < 0 ? none : shortZxid(zxid),
    };
  }
  if (role?.type === 'leader' && role.serves)
    return {
      ...always,
      lastProposed: shortZxid(role.lastProposed),
      lastCommitted: shortZxid(role.lastCommitted),
      outstandingProposals: zxidsText(role.outstanding.map(({ txn }) => txn.zxid)),
    };
  const decided = { ...always, currentVote: namesOf(setup, context.currentVote.leader) };
  if ('leaving' in value) return decided;
  const zabState = Object.values(value).join().toUpperCase();
  if (!('following' in value) || value.following !== 'broadcast') return { ...decided, zabState };
  const pending = [...slice(stable.history, context.applied)];
  return { ...decided, zabState, pendingTxns: zxidsText(pending.map(({ zxid }) => zxid)) };
}
