import type { Annotator, LaneMark, MessageLabel, Reception, SharedLane } from '../contract/annotator';
import type { Instant, ProcessId, StepIndex } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Trace } from '../kernel/trace';

/** Who tells whom what in a run. What it says of a step never depends on later steps. */
export interface Exchange {
  readonly trace: Trace<ProtocolTypes>;
  /** By index. A longer version of the run appends to the same array, so read only the first `length`. */
  readonly steps: readonly ExchangeStep[];
  readonly length: number;
  readonly sharedLane?: SharedLane<ProtocolTypes> | undefined;
  readonly laneTitle?: Annotator<ProtocolTypes>['laneTitle'];
}

/** `handling` is the choice of a message or timer by hand, and `idle` a timer or disk write with nothing to show. */
export type FoldReason = 'heartbeat' | 'retry' | 'needless' | 'connection' | 'handling' | 'idle';

export interface ExchangeStep {
  readonly index: StepIndex;
  readonly at: Instant;
  /** Null for an act on the network. */
  readonly process: ProcessId | null;
  /** The message that arrives, or those that are lost. An act can lose several. */
  readonly arrivals: readonly Arrival[];
  readonly marks: readonly Mark[];
  readonly sends: readonly Send[];
  /** Why the step is left out. Null if it is kept. */
  readonly folded: FoldReason | null;
}

export interface Mark {
  readonly process: ProcessId;
  readonly kind: LaneMark['kind'] | 'request' | 'answer' | 'error' | 'fault' | 'repair';
  readonly says: Omit<LaneMark, 'kind'>;
  /** How the lane goes on, if that changes. */
  readonly life?: Life;
  /** It only belongs to a retry, and is folded with it. */
  readonly isRepeated?: true;
}
export type Life = 'up' | 'paused' | 'down';

/** The messages of one step that have the same wording. */
export interface Send {
  readonly step: StepIndex;
  readonly from: ProcessId;
  readonly label: MessageLabel;
  /** Equal for equal labels. */
  readonly wording: string;
  readonly messages: readonly SentMessage[];
  readonly folded: 'heartbeat' | 'retry' | null;
}

export interface SentMessage {
  readonly to: ProcessId;
  readonly content: ProtocolTypes['message'];
}

export interface Arrival {
  readonly send: Send;
  readonly message: SentMessage;
  readonly fate: Reception | 'lost';
  /** The network has duplicated the message, and another copy has ended before. */
  readonly isCopy: boolean;
  /** Whether it has an arrow while not everything is shown. */
  readonly isKept: boolean;
}
