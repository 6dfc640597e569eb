import type { ProcessId } from '../../../engine/kernel/ids';
import type { Arrival, TransactionId } from './messages';
import { decisionMessage, forced, hearAgain, isDurable, type Mine } from './participant';
import { decisionIn } from './records';
import { because, know, post, write } from './turn';

/** Answers a message about another transaction. If it is a ROLLBACK, the acknowledgement can wait for the disk. */
export function answerForeign(turn: Mine, arrival: Arrival): void {
  answerFromLog(turn, arrival);
  const { from, message } = arrival;
  const { config, stable } = turn.context;
  if (message.type !== 'ROLLBACK' || from !== config.coordinator) return;
  // `hearAgain` has acknowledged an abort that is on disk. R* 1986: any other is forced first, and then acknowledged.
  if (decisionIn(stable.log, message.tx) !== 'abort' || isDurable(turn.context, message.tx)) return;
  if (stable !== turn.before.stable) forced(turn, 'decision-before-ack', 'abort', { tx: message.tx });
  post(turn, from, { type: 'ACKNOWLEDGMENT', tx: message.tx }, message.tx);
}

/** Answers from the log, or with an abort if this participant never voted on the transaction. */
export function answerFromLog(turn: Mine, { from, message }: Arrival): void {
  switch (message.type) {
    case 'QUERY-TO-COMMIT':
    case 'CanCommit':
      return refuseWhileBusy(turn, from, message.tx);
    // The coordinator repeats an old decision, or aborts a transaction that this participant was never asked about.
    case 'COMMIT':
    case 'ROLLBACK':
    case 'doCommit':
    case 'Abort':
      abortUnmet(turn, message.tx);
      return hearAgain(turn, { from, message });
    case 'DECISION-REQUEST':
    case 'TERMINATE':
    case 'STATE-REQUEST':
      return answerPeer(turn, from, message.tx);
    default:
      return;
  }
}

/** Two transactions cannot hold the same lock, so the participant votes No on the newer one. */
function refuseWhileBusy(turn: Mine, from: ProcessId, tx: TransactionId): void {
  because(turn, 'vote-no', { reason: 'locked', holder: turn.context.lock });
  abortUnmet(turn, tx);
  post(turn, from, { type: 'VOTE', tx, vote: 'NO' });
}

function answerPeer(turn: Mine, from: ProcessId, tx: TransactionId): void {
  abortUnmet(turn, tx);
  const decision = decisionIn(turn.context.stable.log, tx);
  // The log may have dropped an old transaction. So a missing record does not mean abort.
  because(turn, decision === null ? 'cannot-help' : 'answers-decision', { from, decision });
  post(
    turn,
    from,
    decision === null ? { type: 'UNCERTAIN', tx, lastSeen: null } : decisionMessage(turn.context, tx, decision),
    // As in `tellDecision`, a decision leaves only once it is on disk.
    decision === null ? null : tx,
  );
}

/** If the transaction is newer than the whole log, this participant never voted on it. It aborts, and will never vote Yes. */
function abortUnmet(turn: Mine, tx: TransactionId): void {
  const { stable, tx: present } = turn.context;
  if (stable.log.some((record) => record.tx >= tx)) return;
  know(turn, { tx });
  write(turn, ['abort']);
  know(turn, { tx: present });
}
