import { first } from '../kernel/agenda';
import type { Instant, StepIndex } from '../kernel/ids';
import { runLimits } from '../kernel/limits';
import { extend } from '../kernel/run';
import type { AnyTrace } from './any-trace';
import { endOf, lastStep, stepAt } from './timeline';

/** A position in a run. The playhead can be between two steps. */
export interface Place {
  readonly trace: AnyTrace;
  readonly playhead: Instant;
  readonly step: StepIndex;
}

/** The position at an instant. It adds at most `most` steps, and stops at the end of the run if they are not enough. */
export function placeAt(trace: AnyTrace, when: Instant, most: number = runLimits.steps): Place {
  const longest = Math.min(runLimits.steps, trace.steps.length + most);
  let reached = trace;
  while ((first(reached.head.world.agenda)?.at ?? when + 1) <= when) {
    if (reached.steps.length >= longest) return { trace: reached, playhead: endOf(reached), step: lastStep(reached) };
    const longer = extend(reached, when);
    if (longer === null) break;
    reached = longer;
  }
  return { trace: reached, playhead: when, step: stepAt(reached, when) };
}
