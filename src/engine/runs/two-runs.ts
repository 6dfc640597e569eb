import type { Instant } from '../kernel/ids';

export type Two<T> = readonly [T, T];

export type Side = 0 | 1;

export const otherSide = (side: Side): Side => (side === 0 ? 1 : 0);

/** The same event in a run without a rule and in the run with it. A rule about the disk makes the second one later. */
export interface Moment {
  readonly kind: 'rule' | 'crash' | 'harm';
  readonly at: readonly [Instant, Instant];
  /** The id of the process that has crashed, if it has more on its disk in the second run. */
  readonly otherDisk?: number;
}

/** The moments that show a rule that only the second run has. */
export interface PairCrux {
  readonly moments: readonly Moment[];
}
