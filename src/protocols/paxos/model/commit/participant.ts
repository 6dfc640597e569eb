import type { ProcessId } from '../../../../engine/kernel/ids';
import { needed } from '../quorums';
import { holds } from './rules';
import type { Arrival, CommitContext, CommitEvent, CommitRequest, CommitStable, Decision, Value } from './state';
import { because, know, reach, reply, send, sendOnceSaved, startTimer, stopTimer, type Turn, write } from './turn';
import { chosenFrom, decisionFrom } from './votes';

// Guards

export const isPrepared = ({ stable }: CommitContext): boolean => stable.vote === 'prepared';
export const hasCommitted = ({ stable }: CommitContext): boolean => stable.outcome === 'commit';
export const hasAborted = ({ stable }: CommitContext): boolean => stable.outcome === 'abort';

/** What the reports of the acceptors say about the whole transaction. */
export const decisionHeard = ({ heard, config, rulesOff }: CommitContext): Decision | null =>
  decisionFrom(chosenFrom(config, heard), rulesOff);

/** If the coordinator is the only acceptor, the first vote also begins the transaction. */
export const isTwoPhase = ({ config }: Pick<CommitContext, 'config'>): boolean => config.acceptors.length === 1;

/** A leader can abort before this participant has voted. */
const hasBegun = ({ vote, outcome }: CommitStable): boolean => vote !== null || outcome !== null;

// Actions

export function takeRequest(turn: Turn, { id, request }: Extract<CommitEvent, { readonly kind: 'request' }>): void {
  const { stable } = turn.context;
  switch (request.type) {
    case 'transfer':
      return begin(turn, id, request.amount);
    case 'refuse':
      if (hasBegun(stable)) return reply(turn, id, { error: 'TOOLATE', value: null });
      know(turn, { refuses: true });
      return reply(turn, id, { error: null, value: null });
    case 'read':
      know(turn, { clients: [...turn.context.clients, { id, request }] });
      return answerClients(turn);
  }
}

/**
 * Only the first participant can pay. If two of them began at once, both would say Yes, but to different transfers. The payer
 * tells nobody before its Yes is on disk. Otherwise it could crash, forget that, and begin again with another amount.
 */
function begin(turn: Turn, id: Parameters<typeof reply>[1], amount: number): void {
  const { self, stable, config, clients } = turn.context;
  if (hasBegun(stable)) return reply(turn, id, { error: 'TOOLATE', value: null });
  if (self !== config.participants[0]) return reply(turn, id, { error: 'NOTPAYER', value: null });
  const price = amount * (config.participants.length - 1);
  if (price > stable.balance) return reply(turn, id, { error: 'FUNDS', value: null });
  reach(turn, 'begun', { amount });
  know(turn, { clients: [...clients, { id, request: { type: 'transfer', amount } }] });
  cast(turn, 'prepared', { amount, redo: stable.balance - price });
  const [coordinator] = config.leaders;
  if (coordinator !== undefined && !isTwoPhase(turn.context))
    sendOnceSaved(turn, coordinator, { type: 'BeginCommit', amount });
}

/** RMPrepare or RMChooseToAbort in the specification. */
export function vote(turn: Turn, { message }: Arrival<'Prepare'>): void {
  const { stable, refuses } = turn.context;
  const { amount } = message;
  cast(turn, refuses ? 'aborted' : 'prepared', { amount, redo: stable.balance + amount });
}

/** Proposes its vote in ballot 0 of its own instance. The vote must not change after a crash, so it is on disk first. */
function cast(turn: Turn, value: Value, { amount, redo }: { readonly amount: number; readonly redo: number }): void {
  const { config, rulesOff } = turn.context;
  because(turn, 'votes', { value });
  // After a No, the outcome is known: one aborted instance aborts the transaction. So this participant need not wait.
  write(turn, value === 'prepared' ? { vote: value, redo } : { vote: value, outcome: 'abort' });
  if (value === 'aborted') reach(turn, 'finished', { decision: 'abort' });
  const { acceptors, quorums, voteTo } = config;
  const say = holds(rulesOff, 'vote-on-disk') ? sendOnceSaved : send;
  // In a grid, the first acceptors are the first row.
  for (const id of voteTo === 'all' ? acceptors : acceptors.slice(0, needed(quorums, acceptors, 'accept')))
    say(turn, id, { type: 'Vote', value, amount });
}

/**
 * Longer than the timeout of a leader, so that the leader can finish first. Random, so that the participants do not all
 * ask at once.
 */
export const waitForOutcome = (turn: Turn): void => {
  const { timeout } = turn.context.config;
  startTimer(turn, 'patience', 2 * timeout, 3 * timeout);
};

/** A prepared participant must not decide alone. If nobody tells it the outcome, it asks the next process that can lead. */
export function askNextLeader(turn: Turn): void {
  const { config, asked } = turn.context;
  const to = nextLeader(config.leaders, asked);
  know(turn, { asked: asked + 1 });
  because(turn, 'asks-next-leader', { to });
  reach(turn, 'asked', { to });
  send(turn, to, { type: 'Finish' });
  waitForOutcome(turn);
}
/** The coordinator did not finish, so an acceptor is next. */
const nextLeader = (leaders: readonly ProcessId[], asked: number): ProcessId =>
  leaders[(asked + 1) % leaders.length] as ProcessId;

/** RMRcvCommitMsg and RMRcvAbortMsg in the specification. */
export const hearCommit = (turn: Turn): void => finish(turn, 'commit');
export const hearAbort = (turn: Turn): void => finish(turn, 'abort');

/** The faster variant: the participants hear the acceptors themselves. */
export function hearVotes(turn: Turn): void {
  const decision = decisionHeard(turn.context);
  if (decision !== null) finish(turn, decision);
}

function finish(turn: Turn, decision: Decision): void {
  const { balance, redo } = turn.context.stable;
  reach(turn, 'finished', { decision });
  // One write for both. After a crash, an outcome without the new balance would lose money.
  write(turn, { outcome: decision, redo: null, balance: decision === 'commit' ? (redo ?? balance) : balance });
}

/** The outcome is known, so the row is free again. */
export function unlock(turn: Turn): void {
  stopTimer(turn, 'patience');
  answerClients(turn);
}

/** The row is locked from the vote until the outcome. So reads wait too. */
function answerClients(turn: Turn): void {
  const { clients, stable } = turn.context;
  if (stable.vote === 'prepared' && stable.outcome === null) return;
  const resultOf = ({ type }: CommitRequest) => {
    if (type === 'read') return { error: null, value: String(stable.balance) };
    return stable.outcome === 'commit'
      ? ({ error: null, value: 'commit' } as const)
      : ({ error: 'ABORTED', value: null } as const);
  };
  for (const { id, request } of clients) reply(turn, id, resultOf(request));
  know(turn, { clients: [] });
}
