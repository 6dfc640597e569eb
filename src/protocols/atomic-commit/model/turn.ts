import { milliseconds, type ProcessId } from '../../../engine/kernel/ids';
import type { Effect, Facts } from '../../../engine/kernel/protocol';
import { copyOf } from './copy-of';
import type { CommitMessage, TransactionId } from './messages';
import { appended, decisionIn, type LogRecord, type RecordType } from './records';
import type { CommitRule } from './rules';
import type { AtomicCommit, CommitMilestone, CommitTimer, Common } from './state';

export type CommitEffect = Effect<AtomicCommit>;

/** The context and the effects of a step while it runs. Actions change them in place; to callers, the step is still pure. */
export interface Turn<K extends Common> {
  readonly before: K;
  context: K;
  readonly effects: CommitEffect[];
}

export const turnOf = <K extends Common>(context: K): Turn<K> => ({ before: context, context, effects: [] });

/** Changes the context. The first change makes a copy, and later changes reuse it. */
export function know<K extends Common>(turn: Turn<K>, change: Partial<K>): void {
  if (turn.context === turn.before) turn.context = copyOf(turn.context);
  Object.assign(turn.context, change);
}
const knowCommon = <K extends Common>(turn: Turn<K>, change: Partial<Common>): void => know(turn, change as Partial<K>);

export const because = <K extends Common>(turn: Turn<K>, rule: CommitRule, facts: Facts): void => {
  turn.effects.push({ type: 'because', rule, facts: { tx: turn.context.tx, ...facts } });
};
export const reach = <K extends Common>(turn: Turn<K>, milestone: CommitMilestone, facts: Facts = {}): void => {
  turn.effects.push({ type: 'reach', milestone, facts: { tx: turn.context.tx, ...facts } });
};

/** Starts a timer. `span` is in milliseconds. */
export const startTimer = <K extends Common>(turn: Turn<K>, timer: CommitTimer, span: number): void => {
  const time = milliseconds(span);
  turn.effects.push({ type: 'startTimer', timer, between: [time, time] });
};
export const stopTimer = <K extends Common>(turn: Turn<K>, timer: CommitTimer): void => {
  turn.effects.push({ type: 'stopTimer', timer });
};

/** The wait before the next attempt. It doubles three times, so that blocked processes do not flood the network. */
export const patience = ({ attempts }: Common, span: number): number => span * 2 ** Math.min(attempts, 3);

/** Milliseconds between two messages of one process, so that a crash or a partition can happen in between. */
export const sendGap = 0.1;

/** Puts a message into the outbox. Each `send` timer sends one. */
export function post<K extends Common>(
  turn: Turn<K>,
  to: ProcessId,
  message: CommitMessage,
  awaits: TransactionId | null = null,
): void {
  const { outbox } = turn.context;
  if (outbox.length === 0) startTimer(turn, 'send', sendGap);
  knowCommon(turn, { outbox: [...outbox, { to, message, awaits }] });
}

/** Sends the next message of the outbox. If it waits for the disk, `noteDurable` goes on. */
export function sendNext<K extends Common>(turn: Turn<K>): void {
  const { outbox, stable, durable } = turn.context;
  const [next, ...rest] = outbox;
  if (next === undefined) return;
  // If the log has dropped an old transaction, there is nothing to wait for.
  if (next.awaits !== null && decisionIn(stable.log, next.awaits) !== decisionIn(durable.log, next.awaits)) return;
  turn.effects.push({ type: 'send', to: next.to, connection: null, message: next.message });
  if (rest.length > 0) startTimer(turn, 'send', sendGap);
  knowCommon(turn, { outbox: rest });
}

/** Appends records of the current transaction to the log. They are on disk when `synced` arrives. */
export function write<K extends Common>(
  turn: Turn<K>,
  records: readonly (RecordType | LogRecord)[],
  balance = turn.context.stable.balance,
): void {
  const { tx, stable } = turn.context;
  if (tx === null) return;
  const added = records.map((record) => (typeof record === 'string' ? { type: record, tx, value: null } : record));
  const next = { balance, log: appended(stable.log, added) };
  knowCommon(turn, { stable: next });
  turn.effects.push({ type: 'persist', stable: next });
}

export function noteDurable<K extends Common>(turn: Turn<K>, event: { readonly stable: Common['durable'] }): void {
  knowCommon(turn, { durable: event.stable });
  // The next message may have waited for this write.
  if (turn.context.outbox.some(({ awaits }) => awaits !== null)) startTimer(turn, 'send', sendGap);
}

export const tryAgain = <K extends Common>(turn: Turn<K>): void =>
  knowCommon(turn, { attempts: turn.context.attempts + 1 });
