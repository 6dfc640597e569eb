import type { ChartEvent } from '../../shared/machine/events';
import { beat, dropSilent } from './broadcast/heartbeat';
import { acknowledgeOwn, receiveAck, takeForwarded, takeRequest } from './broadcast/leader';
import {
  acknowledgeLogged,
  answerPing,
  applyInform,
  commitProposal,
  forwardRequest,
  logProposal,
} from './broadcast/learner';
import { refuse } from './broadcast/requests';
import { fastForward } from './data/database';
import { awaitDisk, finishLeaving } from './departure';
import { promiseSynced, receiveEpochAck, registerLearner, takeLead } from './discovery/leader';
import { acceptEpoch, joinLeader, register, retry, retryLater } from './discovery/learner';
import {
  answerNotification,
  decide,
  endFinalizeWait,
  keepWaiting,
  lookForLeader,
  resend,
  startFinalizeWait,
  weighNotification,
} from './election/election';
import { electionConnected, electionDisconnected } from './election/election-transport';
import { giveUpWaiting, greetLearner, hear, learnerGone, stopLeading } from './leader-role';
import { hearLeader, leaderFellSilent, leaderHungUp, noticeClosed, sendOwed, stopLearning } from './learner-role';
import type { Arrival } from './messages';
import type { ZooKeeper } from './state';
import { epochSynced, receiveNewLeaderAck } from './synchronization/leader';
import {
  acceptNewLeader,
  beginDiff,
  beginSnap,
  beginTrunc,
  collectCommit,
  collectInform,
  collectProposal,
  startServing,
} from './synchronization/learner';
import { isInForce, own, type Turn } from './turn';

type On<T extends string> = Extract<ChartEvent<ZooKeeper>, { readonly type: T }>;

/**
 * The disk has written this state. The state in memory can be newer. The server must not promise or acknowledge the
 * difference, because a crash would undo it.
 */
function noteDurable(turn: Turn, { stable }: On<'synced'>): void {
  own(turn).durable = stable;
}

/**
 * Everything that a server does, by the names in the chart. Each action is a function of the server's state and an
 * event.
 */
export const actions = {
  // Looking: FastLeaderElection and QuorumCnxManager.
  lookForLeader: (turn: Turn) => {
    // The vote reports the last applied transaction, so first apply the whole log. Otherwise a server that lacks a
    // committed write could win, because its voters hide that they have it (ZOOKEEPER-2845).
    // A server that has not waited for its disk finds only the finished writes in its files. The others reach its log
    // later, and no leader hears of them (ZOOKEEPER-4712).
    const { history } = isInForce(turn, 'disk-before-vote') ? turn.context.stable : turn.context.durable;
    if (isInForce(turn, 'vote-last-logged')) fastForward(turn, history.length);
    lookForLeader(turn);
  },
  weighNotification,
  resend,
  startFinalizeWait,
  endFinalizeWait,
  keepWaiting,
  decide,
  electionConnected,
  electionDisconnected,
  // The state in the answer matters: a server that joins late follows a leader only if the leader itself says LEADING.
  answerAsFollower: (turn: Turn, event: Arrival<'NOTIFICATION'>) => answerNotification(turn, event, 'FOLLOWING'),
  answerAsObserver: (turn: Turn, event: Arrival<'NOTIFICATION'>) => answerNotification(turn, event, 'OBSERVING'),
  answerAsLeader: (turn: Turn, event: Arrival<'NOTIFICATION'>) => answerNotification(turn, event, 'LEADING'),
  // Following and observing: Learner, Follower, Observer.
  joinLeader,
  register,
  retryLater,
  retry,
  acceptEpoch,
  beginDiff,
  beginTrunc,
  beginSnap,
  collectProposal,
  collectCommit,
  collectInform,
  acceptNewLeader,
  startServing,
  logProposal,
  commitProposal,
  applyInform,
  answerPing,
  hearLeader,
  forwardRequest,
  // Before UPTODATE, send only ACKEPOCH and the ACK of NEWLEADER. The leader would take the ACK of a proposal for that
  // of NEWLEADER, and not count it (ZOOKEEPER-4685).
  learnerSynced: (turn: Turn, event: On<'synced'>) => {
    noteDurable(turn, event);
    sendOwed(turn, event.stable);
    noticeClosed(turn);
  },
  learnerSyncedServing: (turn: Turn, event: On<'synced'>) => {
    noteDurable(turn, event);
    sendOwed(turn, event.stable);
    acknowledgeLogged(turn, event.stable);
  },
  leaderHungUp,
  leaderFellSilent,
  stopLearning,
  // Leading: Leader, LearnerHandler.
  takeLead,
  greetLearner,
  learnerGone,
  registerLearner,
  receiveEpochAck,
  receiveNewLeaderAck,
  // The leader is one voter of its quorum. Like a follower, it counts only once its own disk has the promise, then the
  // new epoch, then each proposal. `promiseSynced` reads what `noteDurable` has noted.
  leaderSynced: (turn: Turn, event: On<'synced'>) => {
    noteDurable(turn, event);
    promiseSynced(turn, event.stable);
    epochSynced(turn, event.stable);
    acknowledgeOwn(turn, event.stable);
  },
  giveUpWaiting,
  takeRequest,
  takeForwarded,
  receiveAck,
  hear,
  dropSilent,
  beat,
  stopLeading,
  // Between a role and the next election.
  awaitDisk,
  finishLeaving,
  // In any state.
  noteDurable,
  refuse,
  /**
   * Closes a connection of the quorum channel that this server no longer needs. Otherwise the other server would notice
   * only after its read timeout.
   */
  hangUpStray: (turn: Turn, event: On<'connected'>) => {
    turn.effects.push({ type: 'hangUp', connection: event.connection });
  },
};
