import { runLimits } from '../kernel/limits';

/** Limits of a file. They limit time and memory. No run of a scenario exceeds them. */
export const traceLimits = {
  bytes: 67_108_864,
  /** More than a run can have today, because the first release wrote such files. */
  steps: 250_000,
  /** Each act is a step. */
  interventions: runLimits.steps,
  /** Nested brackets. */
  nesting: 24,
  /** Characters of the setup as JSON. A scenario can be half as long, and JSON adds quotes. */
  setup: 2_097_152,
  /** Processes in one act. */
  named: 256,
  /** Virtual time in microseconds. The longest possible scenario takes 240 years. */
  instant: 8_000_000_000_000_000,
  /** A duration in microseconds: a day, as in scenarios. */
  span: 86_400_000_000,
} as const;
