import type { RequestId } from '../../../engine/kernel/ids';
import type { LogRecord } from './records';
import type { ParticipantContext } from './state';
import { because, know, reach, type Turn } from './turn';

type Mine = Turn<ParticipantContext>;

/** The default balance of an account. */
export const openingBalance = 100;

/** The lock keeps out a second transaction. Its change could build on one that is undone later. */
export const allows = ({ balance, lock }: ParticipantContext, change: number): boolean =>
  lock === null && balance + change >= 0;

/**
 * Takes the lock and changes the balance in memory. Returns the undo and redo records. The log needs both, because
 * after the vote a commit and an abort are possible.
 */
export function executeChange(turn: Mine): readonly LogRecord[] {
  const { tx, balance, change } = turn.context;
  if (tx === null) return [];
  because(turn, 'lock-taken', { from: balance, to: balance + change });
  know(turn, { lock: tx, balance: balance + change });
  return [
    { type: 'undo', tx, value: balance },
    { type: 'redo', tx, value: balance + change },
  ];
}

/** Releases the lock, undoes an aborted change, and answers the waiting readers. */
export function releaseLock(turn: Mine, outcome: 'commit' | 'abort'): void {
  const { lock, stable } = turn.context;
  if (lock === null) return;
  because(turn, 'lock-released', { outcome, balance: stable.balance });
  // `stable` has the right balance for both outcomes: `writeCommit` has put the new one there.
  know(turn, { lock: null, balance: stable.balance });
  const { readers } = turn.context;
  know(turn, { readers: [] });
  for (const reader of readers) answerRead(turn, reader);
}

/** Answers a read. If the row is locked, the client waits until the transaction ends. */
export function read(turn: Mine, request: RequestId): void {
  const { lock, readers } = turn.context;
  if (lock === null) return answerRead(turn, request);
  because(turn, 'lock-held', { holder: lock, request });
  know(turn, { readers: [...readers, request] });
}

function answerRead(turn: Mine, request: RequestId): void {
  turn.effects.push({ type: 'reply', request, result: { error: null, value: String(turn.context.balance) } });
  reach(turn, 'answered', { request });
}
