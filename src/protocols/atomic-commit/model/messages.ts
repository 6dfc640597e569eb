import type { ProcessId } from '../../../engine/kernel/ids';
import type { MessageEvent } from '../../../engine/kernel/protocol';
import type { LastSeen } from './total-failure';

/** The number of the request that started the transaction, from 1. */
export type TransactionId = number & { readonly brand: 'TransactionId' };
export const transactionId = (n: number): TransactionId => n as TransactionId;

export type Decision = 'commit' | 'abort';
export type Vote = 'YES' | 'NO';

/** The state that a participant reports to a backup coordinator (Skeen 1981: q, w, p, c, a). */
export type LocalState = 'initial' | 'uncertain' | 'precommitted' | 'committed' | 'aborted';

/**
 * The messages have the names from the usual figures of two-phase and three-phase commit. BHG call the first two
 * VOTE-REQ. `change` is what the account of the receiver gains.
 */
export type CommitMessage = { readonly tx: TransactionId } & (
  | { readonly type: 'QUERY-TO-COMMIT'; readonly change: number }
  | { readonly type: 'CanCommit'; readonly change: number }
  | { readonly type: 'VOTE'; readonly vote: Vote }
  /** The decision of two-phase commit. */
  | { readonly type: 'COMMIT' | 'ROLLBACK' }
  /** PreCommit is not a decision yet. It tells a participant that all have voted Yes. */
  | { readonly type: 'PreCommit' | 'doCommit' | 'Abort' }
  /** `ACK` answers PreCommit, `ACKNOWLEDGMENT` the decision. */
  | { readonly type: 'ACK' | 'ACKNOWLEDGMENT' }
  /**
   * A process in doubt asks for the decision (BHG 7.4). `UNCERTAIN` means "I do not know it either". A process that has
   * restarted adds `lastSeen`.
   */
  | { readonly type: 'DECISION-REQUEST' }
  | { readonly type: 'UNCERTAIN'; readonly lastSeen: LastSeen | null }
  /** Termination protocol. `TERMINATE` asks a participant to lead; then that backup asks for states. */
  | { readonly type: 'TERMINATE' | 'STATE-REQUEST' }
  | { readonly type: 'STATE'; readonly state: LocalState }
);
export type MessageType = CommitMessage['type'];

/** A message in the outbox. Each send of a broadcast is a separate step. */
export interface Envelope {
  readonly to: ProcessId;
  readonly message: CommitMessage;
  /** The message waits until the disk has the decision about this transaction. Null: it does not wait. */
  readonly awaits: TransactionId | null;
}

export type Arrival<T extends MessageType = MessageType> = Extract<
  MessageEvent<CommitMessage>,
  { readonly message: { readonly type: T } }
>;
