/** Limits of every run. Without them, a clock that runs a million times too fast would freeze the page. */
export const runLimits = {
  /** Most steps in a run. They all stay in memory. */
  steps: 100_000,
  /** A search for something that may never happen gives up after this much virtual time. */
  patience: 120_000_000,
  /** Requests that a process has not answered yet. ZooKeeper has the same limit (`globalOutstandingLimit`). */
  unanswered: 1_000,
  /** By how much a link, a disk or a clock can change its speed. */
  factor: { from: 0.01, to: 10_000 },
} as const;

export const isFactor = (factor: number): boolean => factor >= runLimits.factor.from && factor <= runLimits.factor.to;

/** The factors that an old run can contain. */
export const wasFactor = (factor: number): boolean => factor > 0 && factor <= runLimits.factor.to;
