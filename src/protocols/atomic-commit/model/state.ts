import type { ProcessId, RequestId } from '../../../engine/kernel/ids';
import type { RuleId } from '../../../engine/kernel/protocol';
import type { ChartEvent } from '../../shared/machine/events';
import type { CommitMessage, Decision, Envelope, LocalState, TransactionId, Vote } from './messages';
import type { Stable } from './records';
import type { Returned } from './total-failure';

/**
 * The protocol of this run: two-phase commit with one of its presumptions, textbook three-phase commit (`book`), or
 * Skeen's.
 */
export type Variant = TwoPhaseVariant | ThreePhaseVariant;
/**
 * What a coordinator answers about a transaction that it has no record of (R* 1986, sections 3 and 4). `presumed-nothing`
 * answers abort too, but it logs both decisions and waits for acknowledgements of both.
 */
export type TwoPhaseVariant = 'presumed-nothing' | 'presumed-abort' | 'presumed-commit';
export type ThreePhaseVariant = 'book' | 'skeen';

/** Every process knows the configuration. Times are in milliseconds. */
export interface CommitConfig {
  readonly variant: Variant;
  readonly coordinator: ProcessId;
  readonly participants: readonly ProcessId[];
  /** Two-phase commit: participants in doubt also ask each other (co-operative termination, BHG 7.4). */
  readonly cooperation: boolean;
  /** Book variant: whether a process asks for the outcome after a restart or timeout, or lets its timer decide. */
  readonly recovery: 'timer' | 'ask';
  /** The guess of a participant in doubt if the rule `in-doubt-waits` is off. */
  readonly heuristic: Decision;
  /** How long a participant waits for the question after `begin`. */
  readonly requestTimeout: number;
  /** How long the coordinator waits for votes. */
  readonly voteTimeout: number;
  /** How long the coordinator waits for acknowledgements. */
  readonly ackTimeout: number;
  /** How long a participant waits after its vote. */
  readonly decisionTimeout: number;
  /** How long a backup waits for states, and the others for a backup. */
  readonly terminationTimeout: number;
}

export interface Common {
  readonly self: ProcessId;
  readonly config: CommitConfig;
  readonly rulesOff: readonly RuleId[];
  /** The newest content for the disk, and the content that is on disk for sure. */
  readonly stable: Stable;
  readonly durable: Stable;
  /** The process sends one of these messages per step. */
  readonly outbox: readonly Envelope[];
  /** The current transaction, or the last one. Null: none yet. */
  readonly tx: TransactionId | null;
  /** How often the process has asked or repeated without an answer. */
  readonly attempts: number;
}

export interface CoordinatorContext extends Common {
  readonly type: 'coordinator';
  /** The change for each account. */
  readonly changes: Readonly<Record<number, number>>;
  /** The request of the client, until it has an answer. */
  readonly client: RequestId | null;
  /** Only the votes that have arrived. After the timeout, a missing vote counts as No. */
  readonly votes: Readonly<Record<number, Vote>>;
  /** The participants that have acknowledged the current phase. */
  readonly acks: readonly ProcessId[];
  /** The participants that must acknowledge the current phase. */
  readonly told: readonly ProcessId[];
  /** Null: not decided yet. A commit counts only once it is on disk. */
  readonly decision: Decision | null;
  /** Three-phase commit: whether the second phase has begun. */
  readonly hasPrecommitted: boolean;
  /** Transfers that wait for the current one to end. */
  readonly queue: readonly Transfer[];
}
export interface Transfer {
  readonly request: RequestId;
  readonly changes: Readonly<Record<number, number>>;
}

export interface ParticipantContext extends Common {
  readonly type: 'participant';
  /** The change to the account in this transaction. */
  readonly change: number;
  /** The balance in memory. It includes a change that is not committed yet. */
  readonly balance: number;
  /** The transaction that holds the lock on the account. */
  readonly lock: TransactionId | null;
  /** Clients that wait for the lock. */
  readonly readers: readonly RequestId[];
  /** Whether the participant votes No on the next transaction, or fails to execute it. */
  readonly refuses: boolean;
  readonly fails: boolean;
  /** Whether the participant has voted Yes. */
  readonly hasVoted: boolean;
  /** Whether the participant crashed and restarted in this transaction. */
  readonly isRecovered: boolean;
  /** Three-phase commit: whether the participant has PreCommit, so it knows that everyone voted Yes. */
  readonly isCommittable: boolean;
  readonly termination: Termination | null;
}

/** Skeen's termination protocol as one participant sees it. */
export interface Termination {
  /** Participants that should have led but did not answer. */
  readonly suspects: readonly ProcessId[];
  /** The newest backup coordinator. The participant obeys no other. Null: it may obey any. */
  readonly backup: ProcessId | null;
  /** Backup only: the known states, and the participants that must acknowledge PreCommit or have done so. */
  readonly states: Readonly<Record<number, LocalState>>;
  readonly asked: readonly ProcessId[];
  readonly acks: readonly ProcessId[];
  /** What the backup concludes when its time is over and some states are missing. `precommit` stands for TR4. */
  readonly verdict: 'commit' | 'abort' | 'precommit' | null;
  /** After a restart: the other processes that have restarted and are in doubt too. */
  readonly returned: Returned;
}

export type CommitContext = CoordinatorContext | ParticipantContext;

export interface CommitSnapshot {
  readonly value: string;
  readonly context: CommitContext;
}

/** Clients send `transfer` to the coordinator and all other requests to a participant. */
export type CommitRequest =
  | { readonly type: 'transfer'; readonly amount: number; readonly payer: ProcessId }
  | { readonly type: 'read' }
  /** The client has finished its work here. The participant now expects the question of the coordinator. */
  | { readonly type: 'begin' }
  | { readonly type: 'refuse' | 'fail' };
export interface CommitResult {
  readonly error: CommitError | null;
  readonly value: string | null;
}
/** Only `ABORTED` is an outcome. The others mean that the process did nothing. */
export type CommitError = 'ABORTED' | 'NOTACOORDINATOR' | 'NOTAPARTICIPANT' | 'NOSUCHPARTICIPANT' | 'BUSY';

/** `send` sends the next message of the outbox. The other timers have the name of the missing message. */
export type CommitTimer = 'send' | 'question' | 'votes' | 'acks' | 'decision' | 'termination';

export type CommitMilestone =
  | 'transactionStarted'
  | 'voted'
  | 'preCommitted'
  | 'decided'
  | 'committed'
  | 'aborted'
  | 'ended'
  | 'inDoubt'
  | 'backupElected'
  | 'answered';

export interface AtomicCommit {
  state: CommitSnapshot;
  stable: Stable;
  message: CommitMessage;
  timer: CommitTimer;
  request: CommitRequest;
  result: CommitResult;
  milestone: CommitMilestone;
  /** The processes use datagrams, not connections. */
  channel: never;
  config: CommitConfig;
  kind: 'coordinator' | 'participant';
}

export type CommitEvent = ChartEvent<AtomicCommit>;
/** What a machine gets. `foreign` is a message about another transaction. */
export type AddressedEvent = CommitEvent | { readonly type: 'foreign' };
