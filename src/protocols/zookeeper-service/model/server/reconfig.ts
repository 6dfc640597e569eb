import type { ProcessId } from '../../../../engine/kernel/ids';
import { at, last } from '../../../../engine/kernel/vector';
import { applyInform, commitProposal } from '../../../zookeeper/model/broadcast/learner';
import { findNode, type TxnBody } from '../../../zookeeper/model/data/data-tree';
import { configPath } from '../../../zookeeper/model/data/znode-path';
import { handlers, leaderOf, ownLead } from '../../../zookeeper/model/leader-role';
import { learnerOf } from '../../../zookeeper/model/learner-role';
import type { Transaction } from '../../../zookeeper/model/messages';
import { isQuorum } from '../../../zookeeper/model/quorum-verifier';
import type { ServerContext } from '../../../zookeeper/model/state';
import { know, type Turn } from '../../../zookeeper/model/turn';
import { noZxid, shortZxid, type Zxid, zxidOf } from '../../../zookeeper/model/zxid';
import type { Reconfig } from '../calls';
import { obeys } from '../rules';
import type { Arrived, Members, ServiceStable } from '../state';
import { isAllowed, permissions } from '../tree/acl';
import { areFirst, isStandalone, listOf, membersIn, membersOf, membersText } from '../tree/members';
import { type Checking, refusal } from '../tree/prepare';
import { because, configOf, effectsOf, emit, reach, serve, servingOf } from './turn';

/** Checks a reconfiguration, and makes it a write to the znode with the configuration (PrepRequestProcessor, case reconfig). */
export function prepareReconfig(turn: Turn, checking: Checking, call: Reconfig, zxid: Zxid): TxnBody {
  const { config, tree, ids, sessionError } = checking;
  const { members, nextMembers } = servingOf(turn.context);
  if (!config.features.reconfigEnabled) return refusal('RECONFIGDISABLED');
  if (sessionError !== null) return refusal(sessionError);
  if (isStandalone(config)) return refusal('UNIMPLEMENTED');
  if (nextMembers !== null) return refusal('RECONFIGINPROGRESS');
  if (call.version !== -1 && call.version !== members.version) return refusal('BADVERSION');
  const staying = listOf(members).filter(
    ({ id }) => !call.leaving.includes(id) && !call.joining.some((each) => each.id === id),
  );
  const next = membersOf(call.members ?? [...staying, ...call.joining], zxid);
  const all = listOf(next).map(({ id }) => id);
  const fewest = config.features.standaloneEnabled ? 2 : 1;
  if (config.groups !== null || new Set(all).size < all.length || next.voters.length < fewest)
    return refusal('BADARGUMENTS');
  // Without a quorum of the new voters, nothing could be committed any more.
  const synced = handlers(turn.context).flatMap(({ sid, stage, isObserver }) =>
    stage === 'upToDate' && !isObserver ? sid : [],
  );
  if (!isQuorum({ ...config, voters: next.voters }, [turn.context.self, ...synced]))
    return refusal('NEWCONFIGNOQUORUM');
  if (!isAllowed(config, ids, findNode(tree, configPath)?.acl ?? [], permissions.w)) return refusal('NOAUTH');
  because(turn, 'reconfig-needs-both', { voters: members.voters, newVoters: next.voters });
  return { type: 'setData', path: configPath, data: membersText(next), version: -1 };
}

/** Sets who counts. While a reconfiguration is open, every decision needs a quorum of the old voters and one of the new voters. */
export function count(turn: Turn, members: Members, nextMembers: Members | null): void {
  const { joint: _, ...config } = configOf(turn.context);
  const lists =
    nextMembers === null
      ? [members]
      : obeys(turn.context, 'reconfig-needs-both')
        ? [members, nextMembers]
        : [nextMembers];
  const voters = [...new Set(lists.flatMap((each) => each.voters))];
  const joint = lists.length > 1 ? { joint: lists.map((each) => each.voters) } : {};
  serve(turn, { members, nextMembers });
  know(turn, { config: { ...config, voters, observers: members.observers, ...joint } });
}

/** The newest reconfiguration in the log, between two positions, that is newer than the members. */
function newestIn(context: ServerContext, start: number, end: number): Members | null {
  const { version } = servingOf(context).members;
  for (let i = end - 1; i >= start; i--) {
    const txn = at(context.stable.history, i);
    if (txn === undefined || txn.zxid <= version) return null;
    const members = membersIn(txn.body, txn.zxid);
    if (members !== null) return members;
  }
  return null;
}

/**
 * Follows the log: a reconfiguration counts from its proposal on, and replaces the members when it is committed. With the context
 * from `before` the step, it reads only new entries if it can. The whole log in each step would take quadratic time.
 */
export function followLog(turn: Turn, before?: ServerContext): void {
  const old = before && servingOf(before).nextMembers === null ? before.stable.history : null;
  const start = old !== null && at(turn.context.stable.history, old.length - 1) === last(old) ? old.length : 0;
  const committed = newestIn(turn.context, start, turn.context.committed);
  if (committed !== null) activate(turn, committed);
  const { members, nextMembers } = servingOf(turn.context);
  const open = newestIn(turn.context, start, turn.context.stable.history.length);
  if (open?.version !== nextMembers?.version) count(turn, members, open);
}

/** Writes the dynamic configuration file. */
function save(turn: Turn, members: Members): void {
  const { stable, asked } = turn.context;
  // During SNAP the database in memory is incomplete, so it must not reach the disk with this file.
  const saved: ServiceStable = { ...asked, members };
  const inMemory: ServiceStable = stable === asked ? saved : { ...stable, members };
  know(turn, { stable: inMemory, asked: saved });
  emit(turn, { type: 'persist', stable: saved });
}

function setVersion(turn: Turn, version: Zxid): void {
  const members = { ...servingOf(turn.context).members, version };
  serve(turn, { members });
  save(turn, members);
}

/** The first leader that serves gives its zxid to the first members as their version (Leader.lead). */
export function giveFirstVersion(turn: Turn): void {
  const { role } = turn.context;
  if (role?.type === 'leader' && role.serves && servingOf(turn.context).members.version === noZxid)
    setVersion(turn, zxidOf(role.epoch, 0));
}

/** The others learn that version from their leader, or from a vote while they look. The members are the same, so nothing restarts. */
export function learnFirstVersion(
  turn: Turn,
  { message: { type, members } }: Arrived<'NOTIFICATION' | 'UPTODATE'>,
): void {
  const own = servingOf(turn.context).members;
  if (members === undefined || !areFirst(members) || !areFirst(own)) return;
  const isNews =
    type === 'UPTODATE' ? members.version !== own.version : turn.context.role === null && members.version > own.version;
  if (isNews) setVersion(turn, members.version);
}

/** Adopts committed members (QuorumPeer.processReconfig). A server whose part has changed leaves its role. */
export function activate(turn: Turn, members: Members): void {
  const { self, role, isObserver: was } = turn.context;
  count(turn, members, null);
  save(turn, members);
  const isObserver = members.observers.includes(self);
  know(turn, { isObserver });
  reach(turn, 'reconfigured', { voters: members.voters, zxid: shortZxid(members.version) });
  const leader = role?.type === 'learner' ? role.leader : self;
  if (role !== null && (isObserver !== was || !members.voters.includes(leader)))
    know(turn, { departure: 'leaderGone' });
}

/** The leader has committed a transaction. If that removes it, it names its successor and commits no more (Leader.tryToCommit). */
export function activateCommitted(turn: Turn, txn: Transaction): void {
  const members = membersIn(txn.body, txn.zxid);
  if (members === null) return;
  const { self } = turn.context;
  const designated = members.voters.includes(self) ? self : successorIn(turn.context, members);
  const effects = effectsOf(turn);
  for (const [i, effect] of effects.entries()) {
    if (effect.type !== 'send' || !('zxid' in effect.message) || effect.message.zxid !== txn.zxid) continue;
    const { type, zxid } = effect.message;
    if (type === 'COMMIT') effects[i] = { ...effect, message: { type: 'COMMITANDACTIVATE', zxid, designated } };
    if (type === 'INFORM') effects[i] = { ...effect, message: { type: 'INFORMANDACTIVATE', zxid, txn, designated } };
  }
  activate(turn, members);
  if (designated === self) return;
  ownLead(turn).outstanding = [];
  serve(turn, { designated });
}

/** The new voter that has acknowledged the most, so that the fewest proposals are lost (Leader.getDesignatedLeader). */
function successorIn(context: ServerContext, { voters }: Members): ProcessId {
  const ackedBy = (id: ProcessId): number => leaderOf(context).learners[id]?.acked ?? -1;
  return voters.reduce((best, id) => (ackedBy(id) > ackedBy(best) ? id : best));
}

/** COMMITANDACTIVATE or INFORMANDACTIVATE at a learner. */
export function commitAndActivate(turn: Turn, arrived: Arrived<'COMMITANDACTIVATE' | 'INFORMANDACTIVATE'>): void {
  const { from, connection, message } = arrived;
  const event = { kind: 'message', from, connection } as const;
  const { leader } = learnerOf(turn.context);
  if (message.type === 'COMMITANDACTIVATE') commitProposal(turn, { ...event, message: { ...message, type: 'COMMIT' } });
  else applyInform(turn, { ...event, message: { ...message, type: 'INFORM' } });
  followLog(turn);
  if (message.designated !== leader || turn.context.departure !== null) serve(turn, { designated: message.designated });
}
