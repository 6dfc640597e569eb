import type { ProcessId } from '../kernel/ids';

/** What a leader has noted about the other logs. It can be out of date, and `nextIndex` can be a guess. */
export interface LogProgress {
  /** Null if no server leads. */
  readonly leader: ProcessId | null;
  readonly followers: readonly FollowerProgress[];
}

/** The first slot has the index 1. */
export interface FollowerProgress {
  readonly id: ProcessId;
  /** The last entry that the follower has confirmed, or 0. */
  readonly matchIndex: number;
  /** The first entry to send next. */
  readonly nextIndex: number;
}
