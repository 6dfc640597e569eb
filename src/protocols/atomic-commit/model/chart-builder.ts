import type { BootInput } from '../../../engine/kernel/protocol';
import type { Chart, ChartState } from '../../shared/machine';
import { type Acts, chartOfTurns } from '../../shared/turn';
import type { AtomicCommit, CommitEvent, Common } from './state';
import { type CommitEffect, type Turn, turnOf } from './turn';

type Act<K extends Common> = (turn: Turn<K>, event: never) => void;
type Guard<K extends Common> = (knows: K, event: CommitEvent) => boolean;

/** A figure with the functions that it names, and what a process knows when it starts. */
export interface Parts<K extends Common, A extends string, G extends string> {
  readonly figure: ChartState<A, G>;
  /** Whole modules can be spread here. The type checker reports a name in the figure that has no function. */
  readonly functions: Readonly<Record<NoInfer<A>, Act<K>> & Record<NoInfer<G>, Guard<K>>>;
  readonly first: (input: BootInput<AtomicCommit>) => K;
}
export interface CommitChart {
  readonly figure: ChartState<string, string>;
  readonly chart: Chart<Common, CommitEffect>;
  /** The same figure with other functions. */
  readonly with: (changed: <F extends object>(today: F) => F) => CommitChart;
}

/** Builds the state machine for a figure. */
export function chartOf<K extends Common, A extends string, G extends string>(parts: Parts<K, A, G>): CommitChart {
  const { figure, first } = parts;
  // The figure says which of the functions are actions and which are guards.
  const functions = parts.functions as Readonly<Record<string, unknown>>;
  const acts = functions as Acts<AtomicCommit, K, Turn<K>>;
  const guards = functions as Readonly<Record<string, Guard<K>>>;
  const chart = chartOfTurns<AtomicCommit, K, Turn<K>>({ definition: figure, acts, guards, first }, turnOf);
  return {
    figure,
    chart: chart as unknown as CommitChart['chart'],
    with: (changed) => chartOf({ ...parts, functions: changed(parts.functions) }),
  };
}
