import type { BootInput, Facts } from '../../../engine/kernel/protocol';
import { allows, executeChange, read, releaseLock } from './account';
import type { Arrival, CommitMessage, Decision, TransactionId } from './messages';
import { decisionIn, hasRecord, type LogRecord, openTransaction, valueIn } from './records';
import { holds } from './rules';
import type { AtomicCommit, CommitEvent, ParticipantContext } from './state';
import { lastSeenBy } from './total-failure';
import { because, know, patience, post, reach, startTimer, stopTimer, type Turn, tryAgain, write } from './turn';
import { abortMessage, commitMessage, isPresumedCommit, isTwoPhase } from './variants';

export type Mine = Turn<ParticipantContext>;
type Question = Extract<CommitEvent, { readonly type: 'QUERY-TO-COMMIT' | 'CanCommit' }>;
type Asked = Extract<CommitEvent, { readonly type: 'request' }>;

/** What a participant knows when it starts: the open transaction in its log, or else the newest one. */
export function firstParticipant({ self, config, rulesOff, stable }: BootInput<AtomicCommit>): ParticipantContext {
  const tx = openTransaction(stable.log);
  const redo = valueIn(stable.log, tx, 'redo');
  const isOpen = redo !== null && decisionIn(stable.log, tx) === null;
  return {
    type: 'participant',
    ...{ self, config, rulesOff, stable, durable: stable, outbox: [], tx, attempts: 0 },
    change: redo === null ? 0 : redo - (valueIn(stable.log, tx, 'undo') ?? redo),
    balance: isOpen ? redo : stable.balance,
    // Takes the lock again. Until the outcome is known, no client may read a change that can still be undone.
    lock: isOpen ? tx : null,
    ...{ readers: [], refuses: false, fails: false },
    ...{ hasVoted: isOpen, isRecovered: isOpen, isCommittable: false, termination: null },
  };
}

// Guards

/** After a restart: whether the log has a promise and no decision. */
export const isOpen = ({ isRecovered }: ParticipantContext): boolean => isRecovered;
export const hasCommitted = ({ stable, tx }: ParticipantContext): boolean => decisionIn(stable.log, tx) === 'commit';
export const hasAborted = ({ stable, tx }: ParticipantContext): boolean => decisionIn(stable.log, tx) === 'abort';

/**
 * Whether the question is about a transaction that this participant has not voted on. It may have aborted the transaction
 * already, because another participant in doubt asked first. Then the coordinator still needs a No.
 */
export const isNew = ({ tx, stable }: ParticipantContext, event: CommitEvent): boolean =>
  isQuestion(event) &&
  (tx === null || event.message.tx > tx) &&
  stable.log.every((record) => record.tx < event.message.tx || isAbortOf(record, event.message.tx));
const isAbortOf = ({ tx, type }: LogRecord, other: TransactionId): boolean => tx === other && type === 'abort';
/** Whether execution should succeed. */
export const couldExecute = (knows: ParticipantContext, event: CommitEvent): boolean =>
  isQuestion(event) &&
  isNew(knows, event) &&
  !knows.refuses &&
  allows(knows, event.message.change) &&
  decisionIn(knows.stable.log, event.message.tx) === null;
/**
 * Whether execution will succeed. The book variant notices a failure only after PreCommit, so its first phase uses
 * `couldExecute`.
 */
export const canExecute = (knows: ParticipantContext, event: CommitEvent): boolean =>
  couldExecute(knows, event) && !knows.fails;

const isQuestion = (event: CommitEvent): event is Question =>
  event.type === 'QUERY-TO-COMMIT' || event.type === 'CanCommit';

/** Whether undo, redo and the promise are on disk. If a crash erased a Yes, this participant would abort while others commit. */
export const isExecuted = ({ durable, tx, rulesOff }: ParticipantContext): boolean =>
  !holds(rulesOff, 'prepared-before-yes') || hasRecord(durable.log, tx, 'redo');
/** Whether the decision is on disk, or does not need to be. */
export const isDecisionDurable = (knows: ParticipantContext): boolean => isDurable(knows, knows.tx);
export function isDurable(knows: ParticipantContext, tx: TransactionId | null): boolean {
  const decision = decisionIn(knows.stable.log, tx);
  return decision !== null && (!mustForce(knows, decision) || decisionIn(knows.durable.log, tx) === decision);
}
/** The presumed outcome needs no record on disk. */
function mustForce({ config, rulesOff }: ParticipantContext, decision: Decision): boolean {
  if (!holds(rulesOff, 'decision-before-ack')) return false;
  // The acknowledgement lets the coordinator forget. If this participant then lost its record, it would ask and get the
  // presumed outcome, which can be the opposite.
  if (isPresumedCommit(config)) return decision === 'abort';
  return decision === 'commit' || config.variant !== 'presumed-abort';
}

// Actions

const expectQuestion = (turn: Mine): void => {
  startTimer(turn, 'question', turn.context.config.requestTimeout);
};

/** Starts a transaction and forgets the previous one. */
export function takeQuestion(turn: Mine, { message }: Question): void {
  stopTimer(turn, 'question');
  know(turn, {
    ...{ tx: message.tx, change: message.change, attempts: 0 },
    ...{ hasVoted: false, isRecovered: false, isCommittable: false, termination: null },
  });
}

/** Without this Yes, no process may commit (BHG 7.3, AC3). So the participant can abort before it knows the other votes. */
export function voteNo(turn: Mine, event: Question): void {
  const reason = reasonAgainst(turn.context, event.message.change);
  takeQuestion(turn, event);
  know(turn, { refuses: false, fails: false });
  because(turn, 'vote-no', { reason });
  write(turn, ['abort']);
  vote(turn, 'NO');
}

function reasonAgainst({ refuses, fails, balance, lock }: ParticipantContext, change: number): string {
  if (lock !== null) return 'locked';
  if (balance + change < 0) return 'funds';
  return refuses || fails ? 'unable' : 'abortedBefore';
}

/**
 * BHG 7.4, step 2. Only the coordinator gets the vote, so without it the participants do not know whether all said Yes.
 */
function vote(turn: Mine, answer: 'YES' | 'NO'): void {
  const { tx, config } = turn.context;
  if (tx === null) return;
  reach(turn, 'voted', { vote: answer });
  post(turn, config.coordinator, { type: 'VOTE', tx, vote: answer });
}

/** Executes the change and writes everything that it needs to commit or abort later, even after a crash. */
export function prepare(turn: Mine): void {
  const records = executeChange(turn);
  const { tx } = turn.context;
  if (tx === null) return;
  write(turn, [...records, 'prepared']);
  if (holds(turn.context.rulesOff, 'prepared-before-yes')) forced(turn, 'prepared-before-yes', 'prepared');
}

/** Explains why a record must be on disk before the next message. The counters count these reasons as forced writes. */
export const forced = (
  turn: Mine,
  rule: 'prepared-before-yes' | 'decision-before-ack',
  record: string,
  facts: Facts = {},
): void => because(turn, rule, { record, forced: true, ...facts });

/** From now on, both outcomes are possible. The participant keeps its lock until it knows which one (BHG 7.4). */
export function voteYes(turn: Mine): void {
  because(turn, 'vote-yes', {});
  know(turn, { hasVoted: true });
  vote(turn, 'YES');
  awaitOutcome(turn);
}

/**
 * In two-phase commit, this timer only makes the participant ask. In Skeen's protocol it starts the termination
 * protocol, and in the book variant it decides.
 */
export const awaitOutcome = (turn: Mine): void => {
  startTimer(turn, 'decision', turn.context.config.decisionTimeout);
};

/** After a restart in the middle of a transaction. */
export function recover(turn: Mine): void {
  because(turn, 'recovers-in-doubt', { record: 'prepared' });
  askDecision(turn);
}

/** Asks for the outcome: the coordinator and, if the protocol allows it, the other participants. */
export function askDecision(turn: Mine): void {
  const { tx, config, self, attempts, isRecovered } = turn.context;
  if (tx === null) return;
  // In three-phase commit, the others may have decided without the coordinator while this participant was down.
  const asksPeers = isTwoPhase(config) ? config.cooperation : isRecovered;
  const peers = asksPeers ? config.participants.filter((id) => id !== self) : [];
  because(turn, 'asks-decision', { attempt: attempts + 1, asked: [config.coordinator, ...peers] });
  for (const to of [config.coordinator, ...peers]) post(turn, to, { type: 'DECISION-REQUEST', tx });
  if (attempts === 0) reach(turn, 'inDoubt');
  // The question or its answer can be lost, and only an answer ends the doubt.
  startTimer(turn, 'decision', patience(turn.context, config.decisionTimeout));
  tryAgain(turn);
}

/** It has voted Yes and waits too. In two-phase commit, all are blocked if only such participants can answer (BHG 7.4). */
export function cannotHelp(turn: Mine, { from }: Arrival<'DECISION-REQUEST'>): void {
  const { tx, stable, isRecovered } = turn.context;
  if (tx === null) return;
  because(turn, 'cannot-help', { from });
  post(turn, from, { type: 'UNCERTAIN', tx, lastSeen: isRecovered ? lastSeenBy(stable, tx) : null });
}

/** The coordinator's question did not arrive in time. The participant may abort, and votes No if the question comes later. */
export function giveUpWaiting(turn: Mine): void {
  because(turn, 'aborts-alone', { reason: 'notAsked' });
  know(turn, { refuses: true });
}

/** This participant has not voted, so it may abort. That ends the doubt of the process that asked. */
export function abortForPeer(turn: Mine, event: Arrival): void {
  because(turn, 'aborts-alone', { reason: 'notVoted', from: event.from });
  // The record comes first: `tellDecision` reads it, and a later question of the coordinator must get a No.
  write(turn, ['abort']);
  tellDecision(turn, event);
}

/**
 * The answer waits for the disk. Otherwise a crash could make this participant forget its abort, and say Yes to a question that
 * comes late. The others would then commit what the process that asked has aborted.
 */
export function tellDecision(turn: Mine, { from }: Arrival): void {
  const { tx, stable } = turn.context;
  const decision = decisionIn(stable.log, tx);
  if (tx === null || decision === null) return;
  because(turn, 'answers-decision', { from, decision });
  post(turn, from, decisionMessage(turn.context, tx, decision), tx);
}

export const decisionMessage = (
  { config }: ParticipantContext,
  tx: TransactionId,
  decision: Decision,
): CommitMessage => (decision === 'commit' ? commitMessage(config, tx) : abortMessage(config, tx));

/** BHG 7.4, step 4: the participant does what the coordinator has decided. */
export function writeCommit(turn: Mine): void {
  stopTimer(turn, 'decision');
  stopTimer(turn, 'termination');
  because(turn, 'decision-known', { decision: 'commit' });
  // One write for both. After a crash, a commit record without the new balance would lose money.
  write(turn, ['commit'], turn.context.balance);
  if (mustForce(turn.context, 'commit')) forced(turn, 'decision-before-ack', 'commit');
}

export function writeAbort(turn: Mine): void {
  for (const timer of ['decision', 'termination', 'question'] as const) stopTimer(turn, timer);
  because(turn, 'decision-known', { decision: 'abort' });
  write(turn, ['abort']);
  if (mustForce(turn.context, 'abort')) forced(turn, 'decision-before-ack', 'abort');
}

export function finishCommit(turn: Mine): void {
  reach(turn, 'committed');
  // Not earlier: a client could read a change that an abort still undoes.
  releaseLock(turn, 'commit');
  if (!isPresumedCommit(turn.context.config)) acknowledge(turn);
}

/** The coordinator does not wait for acknowledgements of a presumed abort, or of one before execution (book variant). */
export function finishAbort(turn: Mine): void {
  const { lock, config } = turn.context;
  const isAwaited = config.variant === 'book' ? lock !== null : config.variant !== 'presumed-abort';
  reach(turn, 'aborted');
  releaseLock(turn, 'abort');
  if (isAwaited) acknowledge(turn);
}

/** Aborts after a No, or before a vote. The coordinator does not wait for an acknowledgement. */
export function noteAborted(turn: Mine): void {
  reach(turn, 'aborted');
  releaseLock(turn, 'abort');
}

function acknowledge(turn: Mine): void {
  const { tx, config } = turn.context;
  if (tx !== null) post(turn, config.coordinator, { type: 'ACKNOWLEDGMENT', tx });
}

/** A decision arrives again, or a different one. The participant keeps its own decision. */
export function hearAgain(turn: Mine, { from, message }: Pick<Arrival, 'from' | 'message'>): void {
  const { stable, config } = turn.context;
  because(turn, 'stays-decided', { from, decision: decisionIn(stable.log, message.tx), told: message.type });
  // Do not acknowledge before the record is on disk. Otherwise the coordinator could forget too early.
  if (from === config.coordinator && isDurable(turn.context, message.tx))
    post(turn, from, { type: 'ACKNOWLEDGMENT', tx: message.tx });
}

/** Answers every request of a client except `begin`. */
export function takeRequest(turn: Mine, { id, request }: Asked): void {
  switch (request.type) {
    case 'read':
      return read(turn, id);
    case 'refuse':
    case 'fail':
      know(turn, request.type === 'refuse' ? { refuses: true } : { fails: true });
      return reply(turn, id, null);
    case 'begin':
      return reply(turn, id, 'BUSY');
    default:
      return reply(turn, id, 'NOTACOORDINATOR');
  }
}

export function begin(turn: Mine, { id }: Asked): void {
  // The client works on a transaction that has no number yet. The question of the coordinator brings it.
  know(turn, { tx: null });
  expectQuestion(turn);
  reply(turn, id, null);
}

const reply = (turn: Mine, request: Asked['id'], error: 'BUSY' | 'NOTACOORDINATOR' | null): void => {
  turn.effects.push({ type: 'reply', request, result: { error, value: null } });
};

export const stayInDoubt = (turn: Mine, { from }: Arrival<'UNCERTAIN'>): void =>
  because(turn, 'still-in-doubt', { from });

export const isBegin = (_: ParticipantContext, event: CommitEvent): boolean =>
  event.type === 'request' && event.request.type === 'begin';
