import type { ProcessId, RequestId, StepIndex } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import type { Trace } from '../kernel/trace';
import type { ClientRequest, World } from '../kernel/world';

/**
 * What a client has heard of its request. `begun` is an answer that confirms only the start, and no other follows.
 * After `noAnswer` its connection is closed, so it will never know.
 */
export type Heard = 'waiting' | 'ok' | 'begun' | 'refused' | 'noAnswer';

/**
 * What is true of a request at one step. It never predicts. `lost` means that it was confirmed, and is gone.
 * `partlyLost` means that `count` processes lack their parts for good, and others have theirs. `name` is the first that lacks one.
 * A read is `stale` if it has missed a write that was confirmed before it began.
 * `how` picks the protocol's word for `dropped`. `stillInLog`: it can no longer commit, but a running server has not removed it yet.
 */
export type Fate =
  | { readonly type: 'dropped'; readonly how?: 'aborted' | 'compensated' | 'cancelled' | 'failed' | 'stillInLog' }
  | { readonly type: 'tookEffect' | 'halfDone' | 'inconsistent' | 'otherValue' | 'lost' | 'stale' }
  | { readonly type: 'partlyLost'; readonly name: string; readonly count: number }
  | { readonly type: 'blocked'; readonly count: number };

/** One request as its client knows it, and as it really is. */
export interface Receipt {
  /** It is -1 for a call that a client has made by itself, such as that of a recipe. */
  readonly id: RequestId;
  /** A server, or a client that is a process itself. */
  readonly target: ProcessId;
  /** Such as "create /a" or "transfer 10". */
  readonly name: Sentence;
  readonly askedAt: StepIndex;
  readonly heard: Heard;
  /** Null while the client waits. */
  readonly heardAt: StepIndex | null;
  /** The value that was read or chosen instead, or the error of a refusal. */
  readonly answer: string | null;
  /** Null if the request is undecided, if it is a read that is not stale, or if the truth is not known. */
  readonly fate: Fate | null;
  /** Its entry in the logs, as the cards label it. */
  readonly entry: { readonly label: string; readonly era: number; readonly colour?: number } | null;
}

/** The part of a receipt that only its protocol knows. The default name is the label of the request. */
export interface Truth extends Pick<Receipt, 'fate'>, Partial<Pick<Receipt, 'name' | 'entry'>> {
  readonly isRead?: boolean;
  /** Its client has got an OK that confirms only the start. */
  readonly isOnlyBegun?: boolean;
}

/** Whether a write could commit now. `stuck` means that no election can help. */
export type Availability = 'writable' | 'recovering' | 'stuck';

/** What a protocol says about the requests of its clients. */
export interface Receipts<P extends ProtocolTypes> {
  /** A fate can change again after a wipe or with a rule off, so never cache it. A confirmed request that is `dropped` shows as `lost`. */
  truth(past: Trace<P>, request: ClientRequest<P>): Truth;
  /** Whether a request only prepares a process, such as one that makes it vote No. No client has asked for that, so it has no receipt. */
  isSetting?(request: P['request']): boolean;
  /** Why a request can stay undecided although no process waits. */
  readonly whyOpen?: Sentence;
  /** Without it, a run has no outages. */
  availability?(world: World<P>): Availability;
  /** The last call that a client process has made without the user. */
  lastOwnCall?(past: Trace<P>, client: ProcessId): Receipt | null;
}
