import { nullVote } from '../model/election/vote';
import { hasEpochQuorum } from '../model/leader-role';
import type {
  ElectionPeer,
  LeaderRole,
  LearnerHandler,
  LearnerRole,
  ServerContext,
  ServerSnapshot,
} from '../model/state';
import { epoch, noZxid } from '../model/zxid';

/** The wait of an election doubles up to a minute. All waits above this one only repeat the same messages. */
const longestWait = 400;

/** A server without what only the page reads, and without what it sets again before it next reads it. */
export function essence({ value, context }: ServerSnapshot): ServerSnapshot {
  const { role, peers } = context;
  const isServing = Object.values(value)[0] === 'broadcast';
  return {
    value,
    context: {
      ...context,
      ...(role === null ? ofLooking(context) : ofDecided(context)),
      role: role === null ? null : role.type === 'leader' ? ofLeader(role, context) : ofLearner(role, isServing),
      peers: mapValues(peers, ofPeer),
      loaded: 0,
    },
  };
}

/** Only observers hear the old vote of a looking server. */
const ofLooking = ({ election, currentVote, config }: ServerContext): Partial<ServerContext> => ({
  election: {
    ...election,
    initial: { ...election.initial, electionEpoch: 0 },
    wait: Math.min(election.wait, longestWait),
  },
  currentVote: config.observers.length > 0 ? currentVote : nullVote,
});

/** `lookForLeader` sets everything but the round again. */
const ofDecided = ({ election: { round } }: ServerContext): Partial<ServerContext> => ({
  election: {
    round,
    proposal: nullVote,
    initial: nullVote,
    received: {},
    outOfElection: {},
    hasCountedQuorum: false,
    wait: 0,
    decided: null,
  },
});

/** A new connection gets the queued message, and then that is the last one. */
const ofPeer = (peer: ElectionPeer): ElectionPeer => (peer.queued === null ? peer : { ...peer, lastSent: null });

function ofLearner(role: LearnerRole, isServing: boolean): LearnerRole {
  // In the checker a dial ends at once, so none can fail after the connection is made.
  const tries = role.connection === null ? role.tries : 1;
  return isServing
    ? { ...role, tries, syncMode: null, needsSnapshot: false, lastReceived: noZxid }
    : { ...role, tries };
}

/** It does not matter who was in a quorum once it is complete. Of the ticks, only differences and halves count. */
function ofLeader(role: LeaderRole, context: ServerContext): LeaderRole {
  const ticks = Math.floor(role.tick);
  const waits = Object.values(role.learners).some(({ unacked }) => unacked !== null);
  const established = { epochAcks: context.config.voters, summary: { currentEpoch: epoch(0), lastZxid: noZxid } };
  return {
    ...role,
    ...(hasEpochQuorum(context) ? established : {}),
    registered: role.epochIsFixed ? [] : role.registered,
    newLeaderAcks: role.serves ? [] : role.newLeaderAcks,
    tick: role.tick - ticks,
    proposedAt: waits ? role.proposedAt - ticks : 0,
    learners: mapValues(role.learners, (handler) => ofHandler(handler, ticks)),
  };
}

const ofHandler = (
  { stage, lastZxid, oldestCut, ackDeadline, unacked, ...handler }: LearnerHandler,
  ticks: number,
): LearnerHandler => ({
  ...{ ...handler, stage, acceptedEpoch: epoch(0), currentEpoch: -1, syncMode: null, acked: noZxid },
  lastZxid: stage === 'epochAcked' ? lastZxid : noZxid,
  oldestCut: stage === 'epochAcked' ? oldestCut : null,
  snapReplacesTrunc: false,
  ackDeadline: Math.max(-1, ackDeadline - ticks),
  unacked: unacked && { ...unacked, tick: unacked.tick - ticks },
});

const mapValues = <T>(record: Readonly<Record<number, T>>, change: (value: T) => T): Record<number, T> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value)]));
