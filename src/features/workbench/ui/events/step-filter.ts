import type { StepIndex } from '../../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import type { Step } from '../../../../engine/kernel/trace';
import { at, slice, type Vector } from '../../../../engine/kernel/vector';
import type { StepSummary } from './step-summary';

export interface StepFilter {
  /** Only messages of this family. Null for all steps. */
  readonly family: string | null;
  /** Families that only a search finds. */
  readonly quiet: readonly string[];
  /** The text to find in the row, ignoring case. */
  readonly text: string;
}

/** The steps of a trace that pass a filter, in ascending order. */
export interface Matches {
  readonly steps: Steps;
  readonly key: unknown;
  readonly rows: readonly StepIndex[];
}
type Steps = Vector<Step<ProtocolTypes>>;

/**
 * The steps for which `isMatch` returns true. A run grows at its end while the user watches it. So if `key` is the same and the
 * steps of `previous` still exist, this checks only the new ones.
 */
export function matchSteps(
  previous: Matches | null,
  steps: Steps,
  question: { readonly key: unknown; readonly isMatch: (step: Step<ProtocolTypes>) => boolean },
): Matches {
  const isSame = previous !== null && previous.key === question.key && isPrefix(previous.steps, steps);
  if (isSame && previous.steps.length === steps.length) return previous;
  const rows = isSame ? [...previous.rows] : [];
  for (const step of slice(steps, isSame ? previous.steps.length : 0)) {
    if (question.isMatch(step)) rows.push(step.index);
  }
  return { steps, key: question.key, rows };
}

/** Steps never change. So if two runs have the same last step at the same index, all steps before it are the same too. */
const isPrefix = (shorter: Steps, longer: Steps): boolean =>
  shorter.length === 0 || at(shorter, shorter.length - 1) === at(longer, shorter.length - 1);

/** Calls `rowText` only if the filter has a text, because it is slow. */
export function passes(filter: StepFilter, summary: StepSummary, rowText: (summary: StepSummary) => string): boolean {
  if (filter.family !== null && summary.family !== filter.family) return false;
  if (filter.text === '') return filter.family !== null || !filter.quiet.includes(summary.family);
  return rowText(summary).toLowerCase().includes(filter.text.toLowerCase());
}

/** The row of the last match at or before a step, or -1 if all matches are later. */
export const rowAtStep = (rows: readonly StepIndex[], step: StepIndex): number =>
  rows.findLastIndex((row) => row <= step);
