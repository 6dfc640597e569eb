import type { RequestId } from '../../../../engine/kernel/ids';
import { mapEntries } from '../../../../engine/kernel/persistent-map';
import { at } from '../../../../engine/kernel/vector';
import { actions as agreement } from '../../../zookeeper/model/actions';
import { fastForward } from '../../../zookeeper/model/data/database';
import { firstLead } from '../../../zookeeper/model/discovery/leader';
import { hearLeader } from '../../../zookeeper/model/learner-role';
import type { Arrival, Vote } from '../../../zookeeper/model/messages';
import { because as explain, know } from '../../../zookeeper/model/turn';
import { noZxid, shortZxid } from '../../../zookeeper/model/zxid';
import { readCommand } from '../shell/commands';
import { refused } from '../shell/output';
import type { Arrived, Members, ServiceRequest } from '../state';
import { isStandalone, withFirstVersion } from '../tree/members';
import { dueAt, mortals } from '../tree/walk';
import { noCounters } from './counters';
import { answerWord, isWord } from './four-letter-words';
import { hearLearner, newLink } from './links';
import { order, submit, writeOwn } from './pipeline';
import { activate, followLog } from './reconfig';
import { closeLink } from './replies';
import { touch, track, untrack } from './tracker';
import {
  because,
  configOf,
  emit,
  leads,
  linksOf,
  noTraffic,
  reach,
  type ServerTurn,
  type Serving,
  serve,
  servingOf,
  startTimer,
  stopTimer,
  tellLeader,
} from './turn';

/** What a server forgets when it stops serving. */
const idle = {
  ...({ mode: 'none', links: null, watches: { data: null, children: null }, tracked: null, touched: [] } as const),
  ...{ created: 0, ahead: null, syncs: [], traffic: noTraffic, snapshot: null, lateEvents: [] },
};

export const firstServing = (members: Members, since: number): Serving => ({
  ...idle,
  ...{ since, members, nextMembers: null, designated: null, counters: noCounters },
});

function open(turn: ServerTurn, mode: Serving['mode']): void {
  serve(turn, { mode, since: turn.now });
  know(turn, { tree: withFirstVersion(turn.context.tree, servingOf(turn.context).members) });
}

/** A new leader does not know when it last heard from each session, so all of them get their whole timeout again. */
export function startServing(turn: ServerTurn): void {
  open(turn, 'readWrite');
  if (!leads(turn)) return;
  for (const [session, timeout] of mapEntries(turn.context.tree.sessions))
    track(turn, session, { timeout, owner: null, isLocal: false });
  startTimer(turn, 'containers', configOf(turn.context).checkInterval);
}

/**
 * UPTODATE. TRUNC cannot remove the first entry of a log (FileTxnLog.truncate). If that is an open proposal of this leader, the logs
 * still agree. But the learner has applied it, so its clients can read a write that is not committed.
 */
export function takeUpToDate(turn: ServerTurn): void {
  const kept = at(turn.context.stable.history, turn.context.applied - 1)?.zxid ?? noZxid;
  agreement.startServing(turn);
  const { lastProcessed } = turn.context;
  if (kept > lastProcessed)
    explain(turn, 'kept-after-truncation', { zxid: shortZxid(lastProcessed), kept: shortZxid(kept) });
}

/** Disconnects all clients. Global sessions survive, because they are in the database. */
export function stopServing(turn: ServerTurn): void {
  for (const link of linksOf(turn.context)) closeLink(turn, link);
  for (const [session] of mapEntries(servingOf(turn.context).tracked)) untrack(turn, session);
  for (const timer of ['containers', 'snapshot', 'readOnly'] as const) stopTimer(turn, timer);
  serve(turn, idle);
}

/** A server serves read-only clients only if an election takes longer than this many milliseconds, or a tick (QuorumPeer.run). */
const readOnlyGrace = 2000;

/** A standalone server needs no election, and neither does one whose old leader has named the new one. */
export function lookForLeader(turn: ServerTurn): void {
  const { self, election, currentVote } = turn.context;
  const config = configOf(turn.context);
  const leader = isStandalone(config) ? self : servingOf(turn.context).designated;
  if (leader === null) {
    agreement.lookForLeader(turn);
    if (config.features.readOnlyMode) startTimer(turn, 'readOnly', Math.max(readOnlyGrace, config.tickTime));
    return;
  }
  fastForward(turn);
  const decided: Vote = { ...currentVote, leader, electionEpoch: Math.max(0, currentVote.electionEpoch) };
  know(turn, { election: { ...election, decided }, currentVote: decided, departure: null });
  serve(turn, { designated: null });
}

export function endLooking(turn: ServerTurn): void {
  if (servingOf(turn.context).mode === 'readOnly') stopServing(turn);
  else if (configOf(turn.context).features.readOnlyMode) stopTimer(turn, 'readOnly');
}

export function serveReadOnly(turn: ServerTurn): void {
  open(turn, 'readOnly');
  reach(turn, 'readOnly', {});
}

/** A standalone server is its own quorum, and has no epochs (ZooKeeperServerMain). */
export function takeLead(turn: ServerTurn): void {
  const { self, lastProcessed, applied, stable } = turn.context;
  if (!isStandalone(configOf(turn.context))) return agreement.takeLead(turn);
  const role = {
    ...{ ...firstLead(turn.context), epoch: stable.currentEpoch, epochIsFixed: true, serves: true },
    ...{ registered: [self], epochAcks: [self], newLeaderAcks: [self] },
    ...{ lastProposed: lastProcessed, lastCommitted: lastProcessed },
  };
  know(turn, { role, committed: applied });
  reach(turn, 'serving', { sid: self, epoch: role.epoch });
}

/** Each notification carries the committed members, so a server that has missed a reconfiguration learns it here. */
export function adoptMembers(turn: ServerTurn, { message: { members } }: Arrived<'NOTIFICATION'>): void {
  if (members !== undefined) activate(turn, members);
  // Its log can contain a still newer one.
  followLog(turn);
}

/** PING from the leader: the answer names the sessions that this learner has heard from. */
export function answerPing(turn: ServerTurn, { message: { zxid } }: Arrival<'PING'>): void {
  const { touched } = servingOf(turn.context);
  hearLeader(turn);
  tellLeader(turn, { type: 'PING', zxid, touched });
  if (touched.length > 0) serve(turn, { touched: [] });
}

export function takeTouches(turn: ServerTurn, arrived: Arrived<'PING'>): void {
  hearLearner(turn, arrived);
  for (const session of arrived.message.touched ?? []) touch(turn, session);
}

export function takeForwarded(turn: ServerTurn, arrived: Arrived<'REQUEST'>): void {
  hearLearner(turn, arrived);
  order(turn, arrived.message);
}

/** Deletes empty containers, and znodes whose time to live is over (ContainerManager.checkContainers). */
export function reap(turn: ServerTurn): void {
  for (const { path, node } of mortals(turn.context.tree.root))
    if ((dueAt(node) ?? Number.POSITIVE_INFINITY) <= turn.now && turn.context.departure === null)
      writeOwn(turn, { type: 'deleteContainer', path }, null);
  startTimer(turn, 'containers', configOf(turn.context).checkInterval);
}

/** A request that the user gives to a server: a four-letter word, or one call without a session. */
export function takeDirect(
  turn: ServerTurn,
  { id, request: { words } }: { id: RequestId; request: ServiceRequest },
): void {
  const answer = (result: ReturnType<typeof refused>): void => emit(turn, { type: 'reply', request: id, result });
  const [word = ''] = words;
  if (isWord(word) && words.length === 1) {
    const output = answerWord(turn, word);
    return answer({ error: null, zxid: null, value: output, answer: null, output });
  }
  const read = readCommand(words);
  if (read.ok && 'complaint' in read.value) return answer(refused('BADARGUMENTS', read.value.complaint ?? ''));
  const call = !read.ok
    ? null
    : read.value.type === 'connect'
      ? ({ type: 'createSession', timeout: 0 } as const)
      : read.value.type === 'call'
        ? read.value.call
        : null;
  if (call === null || call.type === 'closeSession') return answer(refused('UNKNOWNSESSION', `${word} needs a client`));
  if (servingOf(turn.context).mode !== 'none')
    return submit(turn, newLink(turn, `request ${id}`), { xid: 0, call, request: id });
  because(turn, 'connection-refused', { client: null, reason: 'notServing' });
  emit(turn, { type: 'abandon', request: id });
}
