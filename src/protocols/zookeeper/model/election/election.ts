import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Arrival, Notification, ServerState, Vote } from '../messages';
import { isQuorum, isVoter, quorumSize } from '../quorum-verifier';
import type { Ballot, Election, ServerContext } from '../state';
import { because, know, reach, startTimer, stopTimer, type Turn } from '../turn';
import * as written from '../written';
import { noZxid, shortZxid } from '../zxid';
import { connectAll, haveDelivered, post } from './election-transport';
import { isBetter, isLarger, nullVote, supporters, voteFacts } from './vote';

/**
 * The wait for a better vote after a quorum, and the first wait for any message, in milliseconds (FastLeaderElection).
 */
export const finalizeWait = 200;
const maxNotificationInterval = 60_000;

type Received = Arrival<'NOTIFICATION'>;

/**
 * A new round: raise the clock, propose yourself, tell all voters (lookForLeader). Ballots of older rounds no longer
 * count, because they can name a leader that is gone.
 */
export function lookForLeader(turn: Turn): void {
  const { election, self, config, lastProcessed, stable } = turn.context;
  const round = election.round + 1;
  // A voter that only an open reconfiguration adds is no candidate, because some old voters do not know it (getInitId).
  const leader = config.joint?.[0]?.includes(self) === false ? nullVote.leader : self;
  // The paper asks nothing of a candidate's history. So its votes name none, and the larger id wins.
  const [zxid, peerEpoch] = config.variant === 'paper' ? [noZxid, 0] : [lastProcessed, stable.currentEpoch];
  const initial: Vote = !isVoter(config, self)
    ? { ...nullVote, electionEpoch: round }
    : { leader, zxid, electionEpoch: round, peerEpoch };
  know(turn, {
    election: {
      round,
      proposal: initial,
      initial,
      received: {},
      outOfElection: {},
      hasCountedQuorum: false,
      wait: finalizeWait,
      decided: null,
    },
    departure: null,
  });
  because(turn, 'round-begins', { round, ...voteFacts.own(initial), quorum: quorumSize(config) });
  reach(turn, 'electionStarted', { sid: self, round });
  propose(turn);
  countVotes(turn);
  startTimer(turn, 'notification', finalizeWait);
}

/** Sends the proposal to every other voter, and records its own ballot (sendNotifications). */
function propose(turn: Turn): void {
  const { self, config, election } = turn.context;
  const notification: Notification = {
    type: 'NOTIFICATION',
    ...election.proposal,
    electionEpoch: election.round,
    state: 'LOOKING',
  };
  // ZooKeeper also sends the notification to itself. Here the server records its own ballot directly.
  for (const sid of config.voters) if (sid !== self) post(turn, sid, notification);
  if (!isVoter(config, self)) return;
  const own: Ballot = { ...election.proposal, electionEpoch: election.round, state: 'LOOKING' };
  change(turn, { received: { ...turn.context.election.received, [self]: own } });
}

const change = (turn: Turn, part: Partial<Election>): void =>
  know(turn, { election: { ...turn.context.election, ...part } });

/** Whether a message contains a better vote than the proposal. Messages from observers never do. */
export const beats = (context: ServerContext, { from, message }: Received): boolean =>
  isVoter(context.config, from) && isPreferred(context, message, context.election.proposal);
export const isPreferred = (context: ServerContext, vote: Vote, present: Vote): boolean =>
  context.rulesOff.includes('most-recent-leads')
    ? isLarger(context.config, vote, present)
    : written.preference(isBetter(context.config, vote, present), vote, present);

/** A looking server receives a notification (WorkerReceiver.run, then lookForLeader). */
export function weighNotification(turn: Turn, { from, message }: Received): void {
  const { config } = turn.context;
  if (answersAtOnce(turn, from, message)) return;
  // A message restarts the wait but does not shorten it: within one election, `notTimeout` only grows.
  startTimer(turn, 'notification', turn.context.election.wait);
  if (!isVoter(config, message.leader))
    return because(turn, 'ballot-not-counted', { from, leader: message.leader < 0 ? null : message.leader });
  if (message.state === 'LOOKING') weighLooking(turn, from, message);
  else if (message.state !== 'OBSERVING') weighSettled(turn, from, message);
}

/**
 * Answers an observer with the current vote, and a looking server in an older round with the proposal. Returns true if
 * the server must not count the message. Ballots of an older round do not count, so without the answer their sender
 * would keep voting in vain.
 */
function answersAtOnce(turn: Turn, from: ProcessId, message: Notification): boolean {
  const { config, election } = turn.context;
  if (!isVoter(config, from)) {
    tell(turn, from, turn.context.currentVote, election.round, 'LOOKING');
    return true;
  }
  if (message.state === 'LOOKING' && message.electionEpoch < election.round)
    tell(turn, from, election.proposal, election.round, 'LOOKING');
  return false;
}

function tell(turn: Turn, to: ProcessId, vote: Vote, round: number, state: ServerState): void {
  post(turn, to, {
    type: 'NOTIFICATION',
    leader: vote.leader,
    zxid: vote.zxid,
    peerEpoch: vote.peerEpoch,
    electionEpoch: round,
    state,
  });
}

/** A ballot of another looking server: compare the rounds, then the votes, and record it. */
function weighLooking(turn: Turn, from: ProcessId, vote: Notification): void {
  const { context } = turn;
  const { election } = context;
  // Do not record this ballot. Its sender has just been told the newer round and will vote again (`answersAtOnce`).
  if (vote.electionEpoch < election.round) {
    return because(turn, 'round-older', { from, theirs: vote.electionEpoch, own: election.round });
  }
  if (vote.electionEpoch > election.round) {
    // Compare with its own first vote, not with its proposal: the candidate of the old round might be gone.
    const theirsWins = isPreferred(context, vote, election.initial);
    because(turn, 'round-newer', {
      from,
      theirs: vote.electionEpoch,
      own: election.round,
      adopts: theirsWins,
      ...voteFacts.their(vote),
      ...voteFacts.own(election.initial),
    });
    change(turn, {
      round: vote.electionEpoch,
      // A quorum must agree within one round.
      received: {},
      proposal: bare(theirsWins ? vote : election.initial, vote.electionEpoch),
    });
    propose(turn);
  } else {
    const isPreferable = isPreferred(context, vote, election.proposal);
    because(turn, isPreferable ? 'vote-better' : 'vote-kept', {
      from,
      ...voteFacts.their(vote),
      ...voteFacts.own(election.proposal),
    });
    if (isPreferable) {
      change(turn, { proposal: bare(vote, election.round) });
      propose(turn);
    }
  }
  change(turn, {
    received: { ...turn.context.election.received, [from]: { ...bare(vote, vote.electionEpoch), state: 'LOOKING' } },
  });
  countVotes(turn);
}

/**
 * ZooKeeper counts only after it has recorded a LOOKING ballot, which can be its own (lookForLeader, case LOOKING). The
 * ballot of a follower or leader can complete a quorum too, but that goes unnoticed until the next count.
 */
function countVotes(turn: Turn): void {
  if (hasQuorumOfVotes(turn.context)) change(turn, { hasCountedQuorum: true });
}

const bare = ({ leader, zxid, peerEpoch }: Vote, electionEpoch: number): Vote => ({
  leader,
  zxid,
  electionEpoch,
  peerEpoch,
});

/** The servers whose ballots count for the proposal in this round. */
export const supportersOfProposal = ({ received, proposal, round }: Election): readonly ProcessId[] =>
  supporters(received, { ...proposal, electionEpoch: round, state: 'LOOKING' }, 'received');

/** Whether a quorum in this round supports the proposal. */
export function hasQuorumOfVotes({ config, election }: ServerContext): boolean {
  return isQuorum(config, supportersOfProposal(election));
}

/** A quorum agrees. Wait a little, because a better vote might be in flight. */
export function startFinalizeWait(turn: Turn): void {
  const { election, config } = turn.context;
  because(turn, 'votes-quorum', {
    leader: election.proposal.leader,
    supporters: supportersOfProposal(election),
    quorum: quorumSize(config),
  });
  // A quorum already agrees, so there is no need to send the proposal again.
  stopTimer(turn, 'notification');
  startTimer(turn, 'finalize', finalizeWait);
}

/** After a better vote, only a new count starts the wait again, even if the server does not adopt that vote. */
export function endFinalizeWait(turn: Turn): void {
  change(turn, { hasCountedQuorum: false });
  stopTimer(turn, 'finalize');
}

/**
 * A message without a better vote restarts the final wait. Like ZooKeeper, the server does not record this ballot,
 * because the proposal already has its quorum.
 */
export function keepWaiting(turn: Turn, { from, message }: Received): void {
  if (answersAtOnce(turn, from, message)) return;
  startTimer(turn, 'finalize', finalizeWait);
}

/** No better vote has arrived, so the proposal wins. */
export function decide(turn: Turn): void {
  const { election } = turn.context;
  because(turn, 'votes-final', { waited: finalizeWait, ...voteFacts.winning(election.proposal) });
  settle(turn, { ...election.proposal, electionEpoch: election.round });
}

function settle(turn: Turn, vote: Vote): void {
  change(turn, { decided: vote });
  // From now on, servers that still look get this vote as the answer (`answerNotification`).
  know(turn, { currentVote: vote });
  reach(turn, 'leaderElected', {
    sid: turn.context.self,
    leader: vote.leader,
    round: vote.electionEpoch,
    zxid: shortZxid(vote.zxid),
  });
}

/**
 * A ballot of a server that follows or leads. Join its leader if a quorum and the leader itself confirm it
 * (checkLeader).
 */
function weighSettled(turn: Turn, from: ProcessId, message: Notification): void {
  const { election, config } = turn.context;
  const ballot: Ballot = { ...bare(message, message.electionEpoch), state: message.state };
  if (message.electionEpoch === election.round) {
    change(turn, { received: { ...election.received, [from]: ballot } });
    if (joins(turn, ballot, 'received')) return;
  }
  // A restarted server can be rounds behind the ensemble. These ballots still lead it to the leader.
  change(turn, { outOfElection: { ...election.outOfElection, [from]: ballot } });
  if (joins(turn, ballot, 'outOfElection')) return;
  const box = turn.context.election.outOfElection;
  const isHeard = message.leader === turn.context.self || box[message.leader]?.state === 'LEADING';
  because(turn, isHeard ? 'settled-ballot' : 'leader-silent-about-itself', {
    from,
    leader: message.leader,
    supporters: supporters(box, ballot, 'outOfElection'),
    votersNeeded: quorumSize(config),
  });
}

function joins(turn: Turn, ballot: Ballot, kind: 'received' | 'outOfElection'): boolean {
  const { election, config } = turn.context;
  const agreeing = supporters(election[kind], ballot, kind);
  if (!isQuorum(config, agreeing) || !leaderConfirms(turn.context, ballot, election[kind])) return false;
  because(turn, 'leader-exists', {
    leader: ballot.leader,
    supporters: agreeing,
    theirs: ballot.electionEpoch,
    own: election.round,
  });
  // Adopt the round of the ensemble, so that the server's next election is not in an old one.
  change(turn, { round: ballot.electionEpoch });
  settle(turn, bare(ballot, ballot.electionEpoch));
  return true;
}

/**
 * Another leader must say itself that it leads. This server's own election must be from this round (checkLeader).
 * Followers notice late that their leader has died. Their ballots alone could make a server follow a dead leader, or
 * lead again after its own crash without an election.
 */
function leaderConfirms(
  { self, election }: ServerContext,
  { leader, electionEpoch }: Ballot,
  box: Readonly<Record<number, Ballot>>,
): boolean {
  if (leader === self) return election.round === electionEpoch;
  return box[leader]?.state === 'LEADING';
}

/** No message has arrived: send the proposal again, or reconnect. Then wait twice as long, up to a minute. */
export function resend(turn: Turn): void {
  const { election, config, self } = turn.context;
  // If all messages are still queued, no connection works. Sending again would only replace them.
  const isDelivered = haveDelivered(turn);
  const wait = Math.min(election.wait * 2, maxNotificationInterval);
  because(turn, 'election-resend', { waited: election.wait, next: wait, reconnects: !isDelivered });
  if (isDelivered) {
    propose(turn);
    // An observer sends no ballot to itself.
    if (isVoter(config, self)) countVotes(turn);
  } else connectAll(turn);
  change(turn, { wait });
  startTimer(turn, 'notification', wait);
}

/** A server with a role receives a notification. It tells looking servers and observers which leader it follows. */
export function answerNotification(turn: Turn, { from, message }: Received, state: ServerState): void {
  const { config, currentVote } = turn.context;
  if (isVoter(config, from) && message.state !== 'LOOKING') return;
  const { leader, electionEpoch: round } = currentVote;
  because(turn, 'tell-the-looking', { from, leader, round });
  tell(turn, from, currentVote, round, state);
}

/** Adds the new epoch to the vote, so that servers that join later find equal ballots (ZOOKEEPER-1732). */
export const adoptEpoch = (turn: Turn, epoch: number): void =>
  know(turn, { currentVote: { ...turn.context.currentVote, peerEpoch: epoch } });
