import type { Effect, ProtocolTypes } from './protocol';
import { repeatStep } from './run';
import type { Step, Trace } from './trace';
import type { World } from './world';

/** A transition that a state chart has taken. States are paths, such as `looking.gathering`. */
export interface ChartMove<C = unknown, E = unknown> {
  /** The id of the chart. A process with several roles has several charts. */
  readonly chart: string;
  /** The innermost state before the move. Null when the process starts. */
  readonly from: string | null;
  readonly to: string;
  /** The state that defines the transition. It is empty for the whole chart. */
  readonly source: string;
  /** The state that the transition names. Null if it only runs actions. */
  readonly target: string | null;
  /** The event, as the chart writes it. It is empty for an eventless transition, and for a start. */
  readonly event: string;
  readonly guard: string | null;
  /** The exit actions, the transition's own, and the entry actions, in that order. */
  readonly actions: readonly ActionRun<C, E>[];
}

/** An action that has run, with the context of its chart before and after. */
export interface ActionRun<C = unknown, E = unknown> {
  readonly name: string;
  readonly before: C;
  readonly after: C;
  readonly effects: readonly E[];
}

/** The machines add their moves to this list. It is null except during `movesIn`, so other steps record nothing. */
export const recorder: { moves: ChartMove[] | null } = { moves: null };

/** Repeats a step, and reports the moves of its charts. `before` is the world before that step. */
export function movesIn<P extends ProtocolTypes, C = unknown>(
  trace: Trace<P>,
  before: World<P>,
  step: Step<P>,
): readonly ChartMove<C, Effect<P>>[] {
  const moves: ChartMove<C, Effect<P>>[] = [];
  recorder.moves = moves;
  try {
    repeatStep(trace, before, step);
  } finally {
    recorder.moves = null;
  }
  return moves;
}
