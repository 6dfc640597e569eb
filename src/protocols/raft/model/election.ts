import type { ProcessId } from '../../../engine/kernel/ids';
import type { RuleId } from '../../../engine/kernel/protocol';
import { staysPromised } from './lease';
import { isUpToDate, lastPosition, membersIn, newestMembership, type Position } from './log';
import { isVoter, poll } from './members';
import type { Arrival } from './messages';
import { holds } from './rules';
import type { RaftContext, RaftEvent } from './state';
import { because, know, others, promise, reach, send, startTimer, type Turn, write } from './turn';
import * as written from './written';

// Guards

/** Whether a message comes from a newer term. Then every server becomes a follower in that term before it answers. */
export function isNewer({ stable }: RaftContext, event: RaftEvent): boolean {
  if (event.kind !== 'message') return false;
  const { message } = event;
  // Questions before an election name a term that does not exist yet, and so does the answer Yes.
  if (message.type === 'PreVote' || (message.type === 'PreVoteReply' && message.granted)) return false;
  return message.term > stable.term;
}

/**
 * Figure 3.1, step 1 of both receivers. The sender does not know yet that a newer term exists. The answer has that
 * term, so an old leader steps down.
 */
export const isOlder = ({ stable }: RaftContext, event: RaftEvent): boolean =>
  event.kind === 'message' && event.message.term < stable.term;

/** Whether an answer belongs to this term. If old votes counted, one term could have two leaders. */
export const isCurrent = ({ stable, rulesOff }: RaftContext, event: RaftEvent): boolean => {
  if (event.kind !== 'message') return false;
  const { type, term } = event.message;
  return term === stable.term || (type === 'Vote' && !holds(rulesOff, 'votes-of-this-term'));
};

/** Whether an answer can belong to the present pre-vote. A Yes names the term that it is for, and an older one is void. */
export const isAboutNextTerm = ({ stable }: RaftContext, { message }: Arrival<'PreVoteReply'>): boolean =>
  !message.granted || message.term === stable.term + 1;

/**
 * A server that hears its leader does not help to replace it, unless that leader has asked for it (section 4.2.3).
 * Otherwise a removed server that gets no heartbeats could depose one leader after another.
 */
export const isProtected = ({ config, hearsLeader, leader, role }: RaftContext, event: RaftEvent): boolean => {
  if (!config.checkQuorum || event.kind !== 'message') return false;
  const { message } = event;
  // Without this exception, no server would vote for the successor that a live leader has chosen (section 3.10).
  const isAsked = message.type === 'RequestVote' && message.asked;
  // A leader that campaigns again has given up its term. Its own followers must not hold it up (HashiCorp Raft, issue 606).
  return !isAsked && event.from !== leader && (hearsLeader || role.type === 'leader');
};

/** After a partition, a server could return with a high term and depose a good leader. So it asks first (section 9.6). */
export const asksFirst = (knows: RaftContext): boolean => knows.config.preVote && mayCampaign(knows);

/** A server that was removed may be the only one who knows, so it campaigns until the removal is committed (section 4.2.2). */
export function mayCampaign({
  self,
  stable,
  commitIndex,
}: Pick<RaftContext, 'self' | 'stable' | 'commitIndex'>): boolean {
  const { log } = stable;
  if (isVoter(membersIn(log), self)) return true;
  const before = log.memberships.at(-2);
  return before !== undefined && newestMembership(log).index > commitIndex && isVoter(before.members, self);
}

/** Whether the log of a candidate is new enough for a voter (section 3.6.1). No switch turns that off for a pre-vote. */
export const acceptsLog = (
  rulesOff: readonly RuleId[],
  { type, last }: { readonly type: 'RequestVote' | 'PreVote'; readonly last: Position },
  own: Position,
): boolean => isUpToDate(last, own) || (type === 'RequestVote' && !holds(rulesOff, 'newer-log-wins'));

export const hasMajority = (knows: RaftContext): boolean => written.victory(resultOf(knows) === 'won', knows);
/** Only for the question before an election. A candidate that has lost waits for its timeout, as in section 3.4. */
export const cannotWin = (knows: RaftContext): boolean => resultOf(knows) === 'lost';
const resultOf = ({ role, stable }: RaftContext) =>
  role.type === 'candidate' ? poll(membersIn(stable.log), role.votes) : 'pending';

// Actions

/** Figure 3.1, second rule for all servers. The chart has already made this server a follower. */
export function adoptTerm(turn: Turn, event: RaftEvent): void {
  if (event.kind !== 'message') return;
  const { term } = event.message;
  because(turn, 'newer-term', { term, own: turn.context.stable.term, from: event.from });
  // One write for both. If a crash kept the old term without its vote, the server could vote twice in that term.
  write(turn, { term, votedFor: null });
  // Unless a lease depends on it, `isProtected` must not keep this server from voting in the new term.
  know(turn, { leader: null, hearsLeader: staysPromised(turn.context, event) });
}

/** The time is random. With equal timeouts, all servers would campaign at once and split the votes again (section 3.4). */
export function waitForLeader(turn: Turn): void {
  startTimer(turn, 'electionTimeout', ...turn.context.config.electionTimeout);
}

/** The vote of a learner would not count (section 4.2.1). */
const otherVoters = (knows: RaftContext) => others(knows).filter((id) => isVoter(membersIn(knows.stable.log), id));

/** Asks whether the others would vote, without a new term. */
export function askFirst(turn: Turn): void {
  noteSilence(turn);
  const { self, stable } = turn.context;
  // This vote promises nothing. Unlike a real one, it counts before any write.
  know(turn, { leader: null, hearsLeader: false, role: { type: 'candidate', votes: { [self]: true } } });
  waitForLeader(turn);
  const message = { type: 'PreVote', term: stable.term + 1, candidate: self, last: lastPosition(stable.log) } as const;
  for (const id of otherVoters(turn.context)) send(turn, id, message);
}

export const campaign = (turn: Turn): void => run(turn, false);
/** The election timeout has passed without a message of a leader and without a vote for somebody else. */
export const noteSilence = (turn: Turn): void => because(turn, 'leader-silent', { leader: turn.context.leader });
export const campaignAsAsked = (turn: Turn, event: Arrival<'TimeoutNow'>): void => {
  because(turn, 'told-to-campaign', { from: event.from });
  run(turn, true);
};

/**
 * Figure 3.1, first rule for candidates: a new term, a vote for itself, a new timeout, and RequestVote to the other voters.
 */
function run(turn: Turn, asked: boolean): void {
  const { self, stable } = turn.context;
  const term = stable.term + 1;
  write(turn, { term, votedFor: self });
  know(turn, { leader: null, hearsLeader: false, role: { type: 'candidate', votes: {} } });
  reach(turn, 'campaigned');
  waitForLeader(turn);
  const message = { type: 'RequestVote', term, candidate: self, last: lastPosition(stable.log), asked } as const;
  // The question waits for the disk. Otherwise a server could win, crash, win the same term again, and create other entries with
  // the same index and term.
  for (const id of otherVoters(turn.context)) promise(turn, id, message, 'vote-on-disk');
  // With the rule, `countOwnVote` does this after the write.
  if (!holds(turn.context.rulesOff, 'vote-on-disk')) countVote(turn, self, true);
}

/** A candidate counts its own vote once it is on disk. */
export function countOwnVote(turn: Turn): void {
  const { self, stable, durable } = turn.context;
  if (durable.term === stable.term && durable.votedFor === self) countVote(turn, self, true);
}

/**
 * Figure 3.1, RequestVote, step 2. One vote a term prevents two leaders in a term. The check of the logs keeps
 * committed entries: a majority has them, so a candidate without them cannot get a majority (section 3.6.1).
 */
export function answerVote(turn: Turn, { from, message }: Arrival<'RequestVote'>): void {
  const { stable, rulesOff } = turn.context;
  const { term, votedFor, log } = stable;
  const own = lastPosition(log);
  // The answer may have been lost, so the same candidate gets the same vote again.
  const isFree = votedFor === null || votedFor === from || !holds(rulesOff, 'one-vote-a-term');
  const deserves = isFree && acceptsLog(rulesOff, message, own);
  const granted = written.vote(deserves, turn.context, from, message.last);
  because(turn, granted ? 'vote-granted' : isFree ? 'vote-refused' : 'vote-given', {
    from,
    votedFor,
    ...compared(message.last, own),
  });
  if (!granted) return send(turn, from, { type: 'Vote', term, granted });
  if (votedFor !== from) write(turn, { votedFor: from });
  // Only a granted vote restarts the timer. Otherwise a candidate that cannot win could hold up a server that can.
  waitForLeader(turn);
  promise(turn, from, { type: 'Vote', term, granted }, 'vote-on-disk');
}

/** Changes nothing here, not even the timer. Otherwise a server that only asks could delay a real election. */
export function answerPreVote(turn: Turn, { from, message }: Arrival<'PreVote'>): void {
  const { term, log } = turn.context.stable;
  const own = lastPosition(log);
  // This term has already begun here. The sender learns that from the refusal, and later asks about the next term.
  const isLate = message.term <= term;
  const granted = !isLate && acceptsLog(turn.context.rulesOff, message, own);
  // PreVote names the next term of the sender, so its own term is one less.
  if (isLate) because(turn, 'older-term', { term: message.term - 1, own: term, from });
  else
    because(turn, granted ? 'vote-granted' : 'vote-refused', { from, votedFor: null, ...compared(message.last, own) });
  // A refusal has the voter's own term, so that a sender that fell behind adopts it. etcd does the same.
  send(turn, from, { type: 'PreVoteReply', term: granted ? message.term : term, granted });
}

const compared = (theirs: Position, own: Position) => ({
  ...{ term: theirs.term, index: theirs.index, ownTerm: own.term, ownIndex: own.index },
});

export const noteVote = (turn: Turn, { from, message }: Arrival<'Vote' | 'PreVoteReply'>): void =>
  countVote(turn, from, message.granted);

function countVote(turn: Turn, from: ProcessId, granted: boolean): void {
  // Votes by sender: a repeated answer must not count twice.
  const { role } = turn.context;
  if (role.type !== 'candidate') return;
  // A Yes is final, like `votesGranted` in appendix B. The refusal of an older request has the voter's present term, and
  // can arrive before or after its Yes.
  if (granted || role.votes[from] !== true)
    know(turn, { role: { ...role, votes: { ...role.votes, [from]: granted } } });
}

/** Answers in the form that the sender expects. Only the term matters, so the other values are empty. */
export const refuseOlder = (turn: Turn, event: RaftEvent): void => {
  if (event.kind !== 'message') return;
  const { from, message } = event;
  const { term } = turn.context.stable;
  because(turn, 'older-term', { term: message.term, own: term, from });
  if (message.type === 'RequestVote') send(turn, from, { type: 'Vote', term, granted: false });
  if (message.type === 'PreVote') send(turn, from, { type: 'PreVoteReply', term, granted: false });
  if (message.type === 'AppendEntries' || message.type === 'InstallSnapshot')
    send(turn, from, {
      ...{ type: 'Refused', term, previous: 0, hint: { index: 0, term: null }, round: message.round },
    });
};

/** Does not answer and does not adopt the term. Otherwise the next answer to the leader would depose it. */
export const protectLeader = (turn: Turn, event: RaftEvent): void => {
  if (event.kind !== 'message') return;
  const { leader } = turn.context;
  if (leader === null) because(turn, 'lease-promised', { from: event.from });
  else because(turn, 'leader-protected', { from: event.from, leader });
};
