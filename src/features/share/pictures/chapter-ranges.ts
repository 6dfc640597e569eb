import type { Sentence } from '../../../engine/kernel/describe';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import type { StepRange } from '../../../engine/trace-formats/step-range';
import type { ToldRun } from '../../../state/player/told-run';

export interface ChapterRange extends StepRange {
  readonly title: Sentence | null;
}

/** Each step of the trace is in exactly one range. A chapter without steps, such as a foreseen one, has none. */
export function chapterRanges({ chapters }: ToldRun, { steps }: AnyTrace): readonly ChapterRange[] {
  const startOf = (i: number): number =>
    i === 0 ? 0 : Math.max(0, Math.min(steps.length, chapters[i]?.scenes[0]?.step ?? steps.length));
  return chapters
    .map(({ title }, i) => ({ title, from: startOf(i), to: startOf(i + 1) - 1 }))
    .filter(({ from, to }) => from <= to);
}
