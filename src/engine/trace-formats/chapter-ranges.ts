import type { Sentence } from '../kernel/describe';
import type { AnyTrace } from '../runs/any-trace';
import type { Chapter } from '../story/chapters';
import type { StepRange } from './step-range';

export interface ChapterRange extends StepRange {
  readonly title: Sentence | null;
}

/** Each step of the trace is in exactly one range. A chapter without steps, such as a foreseen one, has none. */
export function chapterRanges(
  { chapters }: { readonly chapters: readonly Chapter[] },
  { steps }: AnyTrace,
): readonly ChapterRange[] {
  const startOf = (i: number): number =>
    i === 0 ? 0 : Math.max(0, Math.min(steps.length, chapters[i]?.scenes[0]?.step ?? steps.length));
  return chapters
    .map(({ title }, i) => ({ title, from: startOf(i), to: startOf(i + 1) - 1 }))
    .filter(({ from, to }) => from <= to);
}
