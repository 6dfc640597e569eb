import type { BootInput } from '../../../engine/kernel/protocol';
import type { Chart, ChartEvent, ChartState } from '../../shared/machine';
import { chartOfTurns } from '../../shared/turn';
import { actions } from './actions';
import { load } from './data/database';
import { savedPart } from './data/log-files';
import { mustAwaitDisk } from './departure';
import { beats } from './election/election';
import { hasEpochQuorum, leaderOf } from './leader-role';
import { learnerOf } from './learner-role';
import type { ServerContext, Shutdown, ZooKeeper } from './state';
import { type Turn, turnOf, type ZooKeeperEffect } from './turn';

export type ServerEvent = ChartEvent<ZooKeeper>;

/** Followers and observers connect to their leader and lose it in the same way (Learner). */
const learnerEvents = {
  // A connection to an earlier leader can open late. The guard then fails, and the root closes it (`hangUpStray`).
  connected: { guard: 'isOwnLeader', actions: 'register' },
  dialFailed: { guard: 'isOwnLeader', actions: 'retryLater' },
  reconnect: { actions: 'retry' },
  disconnected: { guard: 'isOwnLeader', actions: 'leaderHungUp' },
  readTimeout: { actions: 'leaderFellSilent' },
  synced: { actions: 'learnerSynced' },
} as const;
/**
 * ACKEPOCH waits until the promise is on disk. The leader sends DIFF, TRUNC or SNAP only after it, so none can arrive
 * in discovery.
 */
const learnerDiscovery = {
  on: { LEADERINFO: { actions: 'acceptEpoch' } },
  always: { guard: 'epochAnswered', target: 'synchronization' },
} as const;
/**
 * The learner only collects proposals here: an ACK for one of them must not overtake the ACK of NEWLEADER
 * (ZOOKEEPER-4685). It also refuses clients, because they could read a write that no quorum has.
 */
const syncEvents = {
  DIFF: { actions: 'beginDiff' },
  TRUNC: { actions: 'beginTrunc' },
  SNAP: { actions: 'beginSnap' },
  PROPOSAL: { actions: 'collectProposal' },
  COMMIT: { actions: 'collectCommit' },
  NEWLEADER: { actions: 'acceptNewLeader' },
  PING: { actions: 'hearLeader' },
  // After NEWLEADER this server has the leader's history. Only UPTODATE says that a quorum has it too.
  UPTODATE: { target: 'broadcast', actions: 'startServing' },
} as const;

/** An action cannot leave a state. It sets `departure`, and one of these transitions follows when the action is done. */
const departures = (shutdown: Shutdown) =>
  [
    { guard: 'mustLeaveWhileWriting', target: `leaving.${shutdown}` },
    { guard: 'mustLeave', target: 'looking' },
  ] as const;

export const guards = {
  isElectionChannel: (_, event) => event.kind === 'connection' && event.channel === 'election',
  isQuorumChannel: (_, event) => event.kind === 'connection' && event.channel === 'quorum',
  isOwnLeader: (knows, event) =>
    event.kind === 'connection' && event.channel === 'quorum' && event.peer === learnerOf(knows).leader,
  hasQuorumOfVotes: (knows) => knows.election.hasCountedQuorum,
  bringsBetterVote: (knows, event) => event.type === 'NOTIFICATION' && beats(knows, event),
  isElected: (knows) => knows.election.decided?.leader === knows.self,
  othersElected: (knows) => knows.election.decided !== null && !knows.isObserver,
  othersElectedAndObserves: (knows) => knows.election.decided !== null && knows.isObserver,
  mustLeave: (knows) => knows.departure !== null,
  mustLeaveWhileWriting: (knows) => knows.departure !== null && mustAwaitDisk(knows),
  hasWritten: (knows) => !mustAwaitDisk(knows),
  epochAnswered: (knows) => learnerOf(knows).epoch > 0 && learnerOf(knows).owed.length === 0,
  epochHasQuorum: (knows) => hasEpochQuorum(knows),
  quorumHasHistory: (knows) => leaderOf(knows).serves,
  // LearnerHandler takes the first ACK of a learner as its answer to NEWLEADER, even if the zxid is another one.
  awaitsNewLeaderAck: (knows, event) =>
    event.type === 'ACK' && leaderOf(knows).learners[event.from]?.stage === 'newLeaderSent',
} satisfies Readonly<Record<string, (knows: ServerContext, event: ServerEvent) => boolean>>;

/**
 * A ZooKeeper server: the main loop of QuorumPeer, with the election and three roles. Each role goes through the phases
 * of Zab. Compare figure 1 of Junqueira, Reed, Serafini, "Zab: High-performance broadcast for primary-backup systems"
 * (2011).
 */
export const serverFigure: ChartState<keyof typeof actions, keyof typeof guards> = {
  initial: 'looking',
  // These handlers run only if the current state has none for the event. Disk writes can finish after their role has
  // ended, and the next role must know what is on disk.
  on: {
    connected: [
      { guard: 'isElectionChannel', actions: 'electionConnected' },
      { guard: 'isQuorumChannel', actions: 'hangUpStray' },
    ],
    disconnected: { guard: 'isElectionChannel', actions: 'electionDisconnected' },
    dialFailed: { guard: 'isElectionChannel', actions: 'electionDisconnected' },
    synced: { actions: 'noteDurable' },
    request: { actions: 'refuse' },
  },
  states: {
    looking: {
      meta: { source: 'FastLeaderElection.lookForLeader; QuorumPeer.run, case LOOKING' },
      entry: 'lookForLeader',
      initial: 'gathering',
      always: [
        { guard: 'isElected', target: 'leading' },
        { guard: 'othersElectedAndObserves', target: 'observing' },
        { guard: 'othersElected', target: 'following' },
      ],
      states: {
        gathering: {
          meta: { source: 'FastLeaderElection.lookForLeader: receive, compare, tell' },
          on: { NOTIFICATION: { actions: 'weighNotification' }, notification: { actions: 'resend' } },
          // Only a LOOKING ballot makes the server count (`countVotes`).
          always: { guard: 'hasQuorumOfVotes', target: 'finalizing' },
        },
        finalizing: {
          meta: { source: 'FastLeaderElection.finalizeWait: 200 ms for a better vote' },
          // A better vote can still be on its way. Servers that decided at once could follow different candidates, and
          // would have to elect again.
          entry: 'startFinalizeWait',
          on: {
            NOTIFICATION: [
              { guard: 'bringsBetterVote', target: 'gathering', actions: 'weighNotification' },
              { actions: 'keepWaiting' },
            ],
            finalize: { actions: 'decide' },
          },
          exit: 'endFinalizeWait',
        },
      },
    },
    following: {
      meta: { source: 'Follower.followLeader; Learner' },
      entry: 'joinLeader',
      exit: 'stopLearning',
      initial: 'discovery',
      always: departures('followerShutdown'),
      on: { NOTIFICATION: { actions: 'answerAsFollower' }, ...learnerEvents },
      states: {
        discovery: {
          meta: { source: 'Zab 2011, phase 1; Learner.registerWithLeader' },
          ...learnerDiscovery,
        },
        synchronization: {
          meta: { source: 'Zab 2011, phase 2; Learner.syncWithLeader' },
          on: syncEvents,
        },
        broadcast: {
          meta: { source: 'Zab 2011, phase 3; Follower.processPacket' },
          on: {
            PING: { actions: 'answerPing' },
            PROPOSAL: { actions: 'logProposal' },
            COMMIT: { actions: 'commitProposal' },
            // From here on, a write to disk also sends the ACKs of proposals.
            synced: { actions: 'learnerSyncedServing' },
            request: { actions: 'forwardRequest' },
          },
        },
      },
    },
    observing: {
      meta: { source: 'Observer.observeLeader; Learner' },
      entry: 'joinLeader',
      exit: 'stopLearning',
      initial: 'discovery',
      always: departures('observerShutdown'),
      on: { NOTIFICATION: { actions: 'answerAsObserver' }, ...learnerEvents },
      states: {
        discovery: {
          meta: { source: 'Zab 2011, phase 1; Learner.registerWithLeader (OBSERVERINFO)' },
          ...learnerDiscovery,
        },
        synchronization: {
          meta: { source: 'Learner.syncWithLeader' },
          // The missing transactions come as PROPOSAL and COMMIT, and newer ones as INFORM.
          on: { ...syncEvents, INFORM: { actions: 'collectInform' } },
        },
        broadcast: {
          meta: { source: 'Observer.processPacket: INFORM instead of PROPOSAL and COMMIT' },
          // An observer acknowledges no transactions, so its slow disk never delays a commit.
          on: {
            PING: { actions: 'answerPing' },
            INFORM: { actions: 'applyInform' },
            request: { actions: 'forwardRequest' },
          },
        },
      },
    },
    leading: {
      meta: { source: 'Leader.lead; LearnerHandler' },
      entry: 'takeLead',
      exit: 'stopLeading',
      initial: 'discovery',
      always: departures('leaderShutdown'),
      // A learner can join in any phase, so the whole handshake is here. The phases below only say what a quorum has
      // reached.
      on: {
        NOTIFICATION: { actions: 'answerAsLeader' },
        connected: { guard: 'isQuorumChannel', actions: 'greetLearner' },
        disconnected: { guard: 'isQuorumChannel', actions: 'learnerGone' },
        FOLLOWERINFO: { actions: 'registerLearner' },
        OBSERVERINFO: { actions: 'registerLearner' },
        ACKEPOCH: { actions: 'receiveEpochAck' },
        ACK: [{ guard: 'awaitsNewLeaderAck', actions: 'receiveNewLeaderAck' }, { actions: 'receiveAck' }],
        PING: { actions: 'hear' },
        synced: { actions: 'leaderSynced' },
        quorumWait: { actions: 'giveUpWaiting' },
        'learnerTimeout.*': { actions: 'dropSilent' },
      },
      states: {
        discovery: {
          meta: { source: 'Zab 2011, phase 1; Leader.getEpochToPropose, Leader.waitForEpochAck' },
          always: { guard: 'epochHasQuorum', target: 'synchronization' },
        },
        synchronization: {
          meta: { source: 'Zab 2011, phase 2; LearnerHandler.syncFollower, Leader.waitForNewLeaderAck' },
          // A quorum is enough. The leader synchronizes slower learners while it already serves.
          always: { guard: 'quorumHasHistory', target: 'broadcast' },
        },
        broadcast: {
          meta: { source: 'Zab 2011, phase 3; Leader.propose, Leader.processAck' },
          // Before this phase, the root refuses clients: a read could return a write that no quorum has, and that is
          // lost later.
          on: {
            request: { actions: 'takeRequest' },
            REQUEST: { actions: 'takeForwarded' },
            tick: { actions: 'beat' },
          },
        },
      },
    },
    // The server has closed its connections and serves no client. ZooKeeper changes its state to LOOKING only after
    // the shutdown, so it still answers votes as in its old role, and counts none.
    leaving: {
      meta: { source: 'ZooKeeperServer.shutdown waits for SyncRequestProcessor (ZOOKEEPER-4712)' },
      entry: 'awaitDisk',
      exit: 'finishLeaving',
      initial: 'followerShutdown',
      always: { guard: 'hasWritten', target: 'looking' },
      states: {
        followerShutdown: {
          meta: { source: 'Follower.shutdown' },
          on: { NOTIFICATION: { actions: 'answerAsFollower' } },
        },
        observerShutdown: {
          meta: { source: 'Observer.shutdown' },
          on: { NOTIFICATION: { actions: 'answerAsObserver' } },
        },
        leaderShutdown: { meta: { source: 'Leader.shutdown' }, on: { NOTIFICATION: { actions: 'answerAsLeader' } } },
      },
    },
  },
};

/** What an earlier behaviour can replace: all actions, and one guard. */
export const functions = { ...actions, hasQuorumOfVotes: guards.hasQuorumOfVotes };

/** The chart with these functions behind their names. */
export const chartWith = ({ hasQuorumOfVotes, ...acts }: typeof functions): Chart<ServerContext, ZooKeeperEffect> =>
  chartOfTurns<ZooKeeper, ServerContext, Turn>(
    {
      definition: { id: 'server', ...serverFigure },
      acts,
      guards: { ...guards, hasQuorumOfVotes },
      first: firstContext,
    },
    turnOf,
  );

export const serverChart = chartWith(functions);

/** What a server knows when it starts: its configuration and its disk (QuorumPeer.start, loadDataBase). */
export function firstContext({ self, kind, config, rulesOff, stable: disk }: BootInput<ZooKeeper>): ServerContext {
  // Without these rules, the history can have transactions that are in no file.
  const stable = savedPart(disk, rulesOff);
  const { tree, applied, loaded, lastProcessed, committedFrom, uncached } = load(stable, config);
  const vote = { leader: self, zxid: lastProcessed, electionEpoch: -1, peerEpoch: stable.currentEpoch };
  return {
    self,
    isObserver: kind === 'observer',
    config,
    rulesOff,
    stable,
    durable: stable,
    asked: stable,
    // The disk does not say which transactions are committed. Only a leader with a quorum can tell.
    committed: 0,
    tree,
    applied,
    loaded,
    lastProcessed,
    committedFrom,
    uncached,
    opensFile: true,
    currentVote: vote,
    // The round is not on disk. A restarted server learns the current one from the notifications of the others.
    election: {
      round: 0,
      proposal: vote,
      initial: vote,
      received: {},
      outOfElection: {},
      hasCountedQuorum: false,
      wait: 0,
      decided: null,
    },
    peers: {},
    role: null,
    pending: [],
    departure: null,
    milestoneDue: null,
    service: null,
  };
}
