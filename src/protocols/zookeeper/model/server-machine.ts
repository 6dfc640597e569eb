import { setup } from 'xstate';
import { initialContext, type MachineTypes } from '../../shared/machine/context';
import { asActions, asGuards } from '../../shared/machine/implementations';
import { actions } from './actions';
import { firstContext } from './first-context';
import { guards } from './guards';
import type { ServerContext, Shutdown, ZooKeeper } from './state';
import { turnOf } from './turn';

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

/**
 * A ZooKeeper server: the main loop of QuorumPeer, with the election and three roles. Each role goes through the phases
 * of Zab. Compare figure 1 of Junqueira, Reed, Serafini, "Zab: High-performance broadcast for primary-backup systems"
 * (2011).
 */
export const serverMachine = setup({
  types: {} as MachineTypes<ZooKeeper, ServerContext>,
  guards: asGuards(guards),
  actions: asActions(turnOf, actions),
}).createMachine({
  id: 'server',
  context: ({ input }) => initialContext(firstContext(input)),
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
});
