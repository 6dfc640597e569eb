/** Limits of questions, assignments and answers. Without them, a few lines could fill the memory or ask for hours of work. */
export const studyLimits = {
  /** Characters of a question file. */
  question: 100_000,
  /** Uses of values, such as `$name`, in a question file. */
  placeholders: 2_000,
  /** Names that `vary` and `let` give a value. */
  values: 200,
  /** Characters of one value, or of one line of `vary` with its values. */
  value: 10_000,
  /** Alternatives in one line of `vary`. */
  alternatives: 5_000,
  /** Characters of the commands of one run, with their values and ranges written out. */
  commands: 2_000_000,
  /** Steps of one exercise, of all goals of an assignment together, or of all answers of one student. */
  steps: 250_000,
  /** Virtual time that the `run` commands of several goals name together. This is known before any of them runs. */
  hours: 24,
} as const;

/** Counts the steps of several runs. They all change the same value. */
export interface StepCount {
  steps: number;
}

export const newStepCount = (): StepCount => ({ steps: 0 });
export const isOverLimit = ({ steps }: StepCount): boolean => steps > studyLimits.steps;
