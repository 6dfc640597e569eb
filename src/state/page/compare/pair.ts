import type { Instant, StepIndex } from '../../../engine/kernel/ids';
import type { Sentence } from '../../../engine/kernel/sentence';
import { otherSide, type PairCrux, type Side } from '../../../engine/runs/two-runs';
import type { PlayerStore } from '../../player/contract';
import type { PageStore } from '../contract';

/** An act in one run that the user can repeat in the other. */
export interface Offer {
  readonly to: Side;
  /** A command. It names processes and messages, because their ids differ between the runs. */
  readonly text: string;
  /** The instants before and after the act. */
  readonly at: Instant;
  readonly after: Instant;
}

/** What the user should know about an act in one run that was repeated in the other. */
export interface Remark {
  readonly side: Side;
  readonly act: { readonly step: StepIndex };
  readonly says: Sentence;
}

/** Two runs next to each other. They play together, at the same instant. */
export interface Pair {
  readonly runs: readonly [PlayerStore, PlayerStore];
  /** The current run. The inspector, the lists and the keys use it. */
  readonly side: Side;
  readonly offer: Offer | null;
  readonly remark?: Remark | null;
  /** Whether every act also happens in the other run. */
  readonly isMirrored: boolean;
  readonly crux?: PairCrux | undefined;
  /** Pauses each run at an instant of its own. Playing or a single step joins them again. */
  stopApart(first: Instant, second: Instant): void;
  /** Whether two runs that differ only in a rule have told everything. */
  isAtLastStop(): boolean;
  /** Lets each run move alone again. The page calls it, once or more often, when it leaves the pair. */
  release(): void;
}

export const pairOf = (page: PageStore): Pair | null => page.getState().where.pair;

export function changePair(
  page: PageStore,
  changes: Partial<Pick<Pair, 'side' | 'offer' | 'remark' | 'isMirrored' | 'crux'>>,
): void {
  const pair = pairOf(page);
  if (pair !== null) page.getState().go({ pair: { ...pair, ...changes } });
}

/** Shows only the first run again. */
export const endPair = (page: PageStore): void => page.getState().go({ pair: null });

/** Makes one of the two runs the current run. */
export function lookAt(page: PageStore, side: Side): void {
  if (pairOf(page)?.side !== side) changePair(page, { side });
}

export const turnToOther = (page: PageStore): void => lookAt(page, otherSide(pairOf(page)?.side ?? 1));
