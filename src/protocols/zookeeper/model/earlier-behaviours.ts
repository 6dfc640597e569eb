import { at, last, lowerBound, slice, take } from '../../../engine/kernel/vector';
import type { EarlierImplementations } from '../../shared/earlier';
import { asGuards } from '../../shared/machine/implementations';
import type { actions } from './actions';
import { stillHasQuorum } from './broadcast/heartbeat';
import { applyTxn, emptyTree } from './data/data-tree';
import { fastForward, load, snapshotNow } from './data/database';
import { logged } from './data/log-files';
import { hasQuorumOfVotes } from './election/election';
import {
  changeHandler,
  closeHandler,
  handlerOf,
  handlers,
  hasEpochQuorum,
  leaderOf,
  ownLead,
  resign,
} from './leader-role';
import { changeRole, hearLeader, impossible, learnerOf, leave, send } from './learner-role';
import { quorumSize } from './quorum-verifier';
import type { LearnerHandler, ServerContext, Stable } from './state';
import { because, isInForce, know, persist, persistEpoch, reach, sendPacket, startTimer, type Turn } from './turn';
import { epochOf, hexZxid, noZxid, shortZxid, startsEpoch, type Zxid } from './zxid';

type Actions = typeof actions;
type Action<E> = (turn: Turn, event: E) => void;

/** The service has this behaviour too. */
export const votesWhileWriting = {
  id: 'votes-while-writing',
  lastRevision: 2,
  actions: <T extends Turn>(later: { readonly lookForLeader: (turn: T) => void }) => ({
    lookForLeader: withoutWaiting(later.lookForLeader),
  }),
};

/** The guard itself counted the ballots, so any event could start the final wait. The service has this behaviour too. */
export const countsAfterEveryEvent = {
  id: 'counts-after-every-event',
  lastRevision: 3,
  guards: asGuards({ hasQuorumOfVotes }),
};

/** What servers did in earlier revisions of the engine. Old runs depend on every detail here, so never change it. */
export const earlierBehaviours: readonly EarlierImplementations<Actions, ServerContext>[] = [
  { id: 'timeouts-by-tick', lastRevision: 1, actions: timeoutsByTick },
  { id: 'leaves-while-writing', lastRevision: 1, actions: leavesWhileWriting },
  { id: 'resigns-while-writing', lastRevision: 1, actions: () => ({ giveUpWaiting: resignAtOnce }) },
  { id: 'exact-truncation', lastRevision: 1, actions: exactTruncation },
  { id: 'acks-before-epoch', lastRevision: 1, actions: acksBeforeEpoch },
  votesWhileWriting,
  countsAfterEveryEvent,
];

/** A leader had no read timeouts. It counted whole ticks, and looked for silent learners when it sent its pings. */
function timeoutsByTick(later: Actions): Partial<Actions> {
  return {
    greetLearner: byTick(later.greetLearner),
    registerLearner: byTick(later.registerLearner),
    receiveEpochAck: byTick(later.receiveEpochAck),
    leaderSynced: byTick(later.leaderSynced),
    takeRequest: byTick(later.takeRequest),
    takeForwarded: byTick((turn, event) => {
      const sender = handlerOf(turn.context, event.from, event.connection);
      later.takeForwarded(turn, event);
      if (sender !== null) changeLearner(turn, sender, { ackDeadline: sender.ackDeadline });
    }),
    receiveNewLeaderAck: byTick((turn, event) => {
      const sender = handlerOf(turn.context, event.from, event.connection);
      later.receiveNewLeaderAck(turn, event);
      if (sender !== null && sender !== handlerOf(turn.context, event.from, event.connection))
        changeLearner(turn, sender, { ackDeadline: nextDeadline(turn) });
    }),
    receiveAck: byTick((turn, event) => {
      const sender = handlerOf(turn.context, event.from, event.connection);
      const unacked = sender && unackedAfter(turn, sender, event.message.zxid);
      later.receiveAck(turn, event);
      if (sender !== null) changeLearner(turn, sender, { unacked });
    }),
    hear: (turn, { from, connection }) => {
      const sender = handlerOf(turn.context, from, connection);
      const ackDeadline = nextDeadline(turn);
      if (sender !== null && sender.ackDeadline !== ackDeadline) changeHandler(turn, sender, { ackDeadline });
    },
    beat: (turn) => {
      const lead = ownLead(turn);
      lead.tick += 0.5;
      if (Number.isInteger(lead.tick) && !stillHasQuorum(turn)) return;
      dropLate(turn);
      for (const { sid, connection, isForwarding } of handlers(turn.context))
        if (isForwarding) sendPacket(turn, sid, connection, { type: 'PING', zxid: lead.lastProposed });
      startTimer(turn, 'tick', turn.context.config.tickTime / 2);
    },
  };
}

/** Runs an action without read timeouts. The leader watches the first open proposal that a learner gets. */
function byTick<E>(act: Action<E>): Action<E> {
  return (turn, event) => {
    act(turn, event);
    const effects = turn.effects.splice(0);
    turn.effects.push(...effects.filter((each) => each.type !== 'startTimer' || !isReadTimeout(turn, each.timer)));
    const { outstanding } = leaderOf(turn.context);
    for (const handler of handlers(turn.context)) {
      const sent = effects.flatMap((each) =>
        each.type === 'send' && each.to === handler.sid && each.message.type === 'PROPOSAL' ? each.message.zxid : [],
      );
      const zxid = handler.unacked?.zxid ?? outstanding.find(({ txn }) => sent.includes(txn.zxid))?.txn.zxid;
      const tick = Math.floor(handler.unacked?.tick ?? wholeTick(turn));
      const ackDeadline = Math.floor(handler.ackDeadline);
      if (ackDeadline !== handler.ackDeadline || (zxid !== undefined && tick !== handler.unacked?.tick))
        changeHandler(turn, handler, { ackDeadline, unacked: zxid === undefined ? null : { zxid, tick } });
    }
  };
}

const isReadTimeout = (turn: Turn, timer: string): boolean =>
  handlers(turn.context).some(({ timeout }) => timeout === timer);
const wholeTick = (turn: Turn): number => Math.floor(leaderOf(turn.context).tick);
const nextDeadline = (turn: Turn): number => wholeTick(turn) + turn.context.config.syncLimit;

/** Changes the newest state of a learner. */
function changeLearner(turn: Turn, { sid, connection }: LearnerHandler, part: Partial<LearnerHandler>): void {
  const handler = handlerOf(turn.context, sid, connection);
  if (handler !== null) changeHandler(turn, handler, part);
}

function unackedAfter(turn: Turn, { unacked }: LearnerHandler, acked: Zxid): LearnerHandler['unacked'] {
  if (unacked === null || unacked.zxid > acked) return unacked;
  const oldest = leaderOf(turn.context).outstanding.find(({ txn }) => txn.zxid > acked);
  return oldest === undefined ? null : { zxid: oldest.txn.zxid, tick: wholeTick(turn) };
}

function dropLate(turn: Turn): void {
  const tick = wholeTick(turn);
  const { syncLimit, initLimit, tickTime } = turn.context.config;
  for (const handler of handlers(turn.context)) {
    const { sid, stage, unacked, ackDeadline } = handler;
    const isSynced = stage === 'newLeaderAcked' || stage === 'upToDate';
    const unacknowledged = unacked !== null && tick - unacked.tick > syncLimit;
    if (tick <= (isSynced ? ackDeadline : ackDeadline - syncLimit) && !unacknowledged) continue;
    const timeout = tickTime * (isSynced ? syncLimit : initLimit);
    because(turn, 'learner-silent', { learner: sid, timeout, unacknowledged });
    closeHandler(turn, handler);
  }
}

/** A learner left its leader at once, also while an answer waited for its disk. */
function leavesWhileWriting(): Partial<Actions> {
  return {
    leaderHungUp: (turn, { connection }) => {
      if (connection === learnerOf(turn.context).connection) leave(turn, 'leaderGone', {});
    },
    leaderFellSilent: (turn) =>
      leave(turn, learnerOf(turn.context).connection === null ? 'leaderUnreachable' : 'leaderSilent', {}),
  };
}

/** A leader gave up after initLimit, also while its own disk was writing the new epoch. */
function resignAtOnce(turn: Turn): void {
  const { epochIsFixed, registered, epochAcks, newLeaderAcks } = leaderOf(turn.context);
  const have = hasEpochQuorum(turn.context) ? newLeaderAcks : epochIsFixed ? epochAcks : registered;
  resign(turn, epochIsFixed ? 'notFollowed' : 'epochTimeout', { have, quorum: quorumSize(turn.context.config) });
}

/** TRUNC removed everything after its zxid, also from a snapshot. What followed TRUNC or SNAP went into a log file too. */
function exactTruncation(later: Actions): Partial<Actions> {
  return {
    beginTrunc: (turn, event) => {
      if (!isInForce(turn, 'truncate-divergent')) return later.beginTrunc(turn, event);
      const { zxid } = event.message;
      const { stable, config, lastProcessed } = turn.context;
      hearLeader(turn);
      because(turn, 'truncate-divergent', { zxid: shortZxid(zxid), lastZxid: shortZxid(lastProcessed) });
      const cut = cutAfter(stable, zxid);
      if (cut === null) return impossible(turn, 'truncBeyondHistory', { zxid: hexZxid(zxid) });
      know(turn, { stable: cut, ...load(cut, config), lastProcessed: zxid, opensFile: true });
      persist(turn);
      changeRole(turn, { syncMode: 'TRUNC', writesLog: false, lastReceived: zxid, acked: cut.history.length });
    },
    collectCommit: logging(later.collectCommit),
    collectInform: logging(later.collectInform),
  };
}

function cutAfter(stable: Stable, zxid: Zxid): Stable | null {
  const length = lowerBound(stable.history, (txn) => txn.zxid > zxid);
  const end = at(stable.history, length - 1)?.zxid ?? noZxid;
  if (end !== zxid && stable.snapshot.zxid !== zxid && !startsEpoch(zxid)) return null;
  const history = take(stable.history, length);
  const snapshot =
    stable.snapshot.length <= length && stable.snapshot.zxid <= zxid
      ? stable.snapshot
      : { zxid: last(history)?.zxid ?? noZxid, tree: [...slice(history)].reduce(applyTxn, emptyTree), length };
  const files = stable.files
    .filter(({ from }) => from < length)
    .map(({ from, to }) => ({ from, to: Math.min(to, length) }));
  return { ...stable, history, snapshot, files };
}

/** Puts the transaction that an action adds to the history into a log file. */
function logging<E>(act: Action<E>): Action<E> {
  return (turn, event) => {
    const position = turn.context.stable.history.length;
    act(turn, event);
    const { stable, opensFile } = turn.context;
    if (stable.history.length > position)
      know(turn, { stable: { ...stable, files: logged(stable.files, position, opensFile) }, opensFile: false });
  };
}

/** Without the rule `sync-on-disk-first`, the ACK of NEWLEADER waited for neither the epoch nor the snapshot. */
function acksBeforeEpoch(later: Actions): Partial<Actions> {
  return {
    acceptNewLeader: (turn, event) => {
      if (isInForce(turn, 'sync-on-disk-first')) return later.acceptNewLeader(turn, event);
      const { zxid } = event.message;
      const { self, lastProcessed, stable } = turn.context;
      const [mode, epoch] = [learnerOf(turn.context).syncMode, epochOf(zxid)];
      hearLeader(turn);
      because(turn, 'sync-on-disk-first', { mode, epoch, lastZxid: shortZxid(lastProcessed) });
      persistEpoch(turn, epoch);
      changeRole(turn, { accepted: true, writesLog: true, acked: stable.history.length });
      send(turn, { type: 'ACK', zxid });
      hearLeader(turn);
      reach(turn, 'synced', { sid: self, mode, epoch });
    },
    startServing: (turn) => {
      if (!isInForce(turn, 'sync-on-disk-first') && learnerOf(turn.context).needsSnapshot) {
        hearLeader(turn);
        persist(turn, { snapshot: snapshotNow(turn.context) });
      }
      later.startServing(turn);
    },
  };
}

/**
 * No server waited for its disk before an election. It voted with its whole log, also with what its disk did not have yet. A server looks
 * for a leader when it starts, so the rule is off before its first role.
 */
function withoutWaiting<T extends Turn>(lookForLeader: (turn: T) => void): (turn: T) => void {
  return (turn) => {
    if (isInForce(turn, 'disk-before-vote')) know(turn, { rulesOff: [...turn.context.rulesOff, 'disk-before-vote'] });
    if (isInForce(turn, 'vote-last-logged')) fastForward(turn);
    lookForLeader(turn);
  };
}
