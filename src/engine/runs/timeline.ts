import { type Instant, instant, type StepIndex, stepIndex } from '../kernel/ids';
import { at, last, lowerBound } from '../kernel/vector';
import type { AnyTrace } from './any-trace';

/** The position before the first step. */
export const beforeFirst: StepIndex = stepIndex(-1);
const beginning: Instant = instant(0);

/** The last step at or before an instant, or `beforeFirst`. */
export const stepAt = (trace: AnyTrace, when: Instant): StepIndex =>
  stepIndex(lowerBound(trace.steps, (step) => step.at > when) - 1);

/** The last step before an instant, or `beforeFirst`. */
export const stepBefore = (trace: AnyTrace, when: Instant): StepIndex =>
  stepIndex(lowerBound(trace.steps, (step) => step.at >= when) - 1);

/** The instant of a step. Before the first step, this is the beginning of the run. */
export const instantOf = (trace: AnyTrace, step: StepIndex): Instant => at(trace.steps, step)?.at ?? beginning;

/** The last step of the run so far. */
export const lastStep = (trace: AnyTrace): StepIndex => stepIndex(trace.steps.length - 1);

/** The instant of the last step so far. */
export const endOf = (trace: AnyTrace): Instant => last(trace.steps)?.at ?? beginning;
