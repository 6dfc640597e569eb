import type { ProtocolEntry } from '../contract/entry';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Setup } from '../kernel/world';

/** A tab of Play. The page shows it before its package has loaded. */
export interface ProtocolTab {
  /** Short, and the same in every language. */
  readonly name: string;
  /** Its place in the row, which has another order than the course. */
  readonly place: number;
  /** A run of any of these belongs to the tab. The name stands for the first. */
  readonly protocols: readonly string[];
  /** The id of a shipped run with one successful request and no fault. */
  readonly healthyRun: string;
  /** The id of a shipped run for each other variant. */
  readonly variants: readonly string[];
  /** The few shipped runs that follow the healthy one at the top of its list. */
  readonly bestRuns?: readonly string[];
}

/** The shipped runs of a tab, in one language. Each is among the best or in one subject. */
export interface TabRuns {
  readonly best: readonly OfferedRun[];
  readonly subjects: readonly { readonly title: string; readonly runs: readonly OfferedRun[] }[];
  /** Empty if the tab has only one. */
  readonly variants: readonly { readonly id: string; readonly key: string; readonly name: string }[];
}

export interface OfferedRun {
  readonly id: string;
  readonly title: string;
  /** Its variant, if the protocol names one. */
  readonly remark: string;
}

/** The same for all runs of one variant. */
export const variantKeyOf = ({ protocol, portrait }: ProtocolEntry, setup: Setup<ProtocolTypes>): string =>
  portrait.variant(setup)?.id ?? protocol.id;
