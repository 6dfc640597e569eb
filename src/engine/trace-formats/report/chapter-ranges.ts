import type { Sentence } from '../../kernel/describe';
import { frameInterval, rewind } from '../../kernel/run';
import { chaptersOf } from '../../story/chapters';
import { type SaidNote, withNotes } from '../../story/notes';
import { tell } from '../../story/telling';
import { withoutHandling } from '../../story/without-handling';
import type { StepRange } from '../step-range';
import type { ReportedRun } from './reported-run';

export interface ChapterRange extends StepRange {
  readonly title: Sentence | null;
}

/** Divides a range into the chapters of the page. It yields empty pieces, so that the page can respond meanwhile. */
export function* chapterRanges(
  { trace, entry: { story } }: ReportedRun,
  { from, to }: StepRange,
  notes: readonly SaidNote[],
): Generator<string, readonly ChapterRange[]> {
  for (let end = frameInterval - 1; end < to; end += frameInterval) {
    tell(rewind(trace, end), story);
    yield '';
  }
  const chapters = chaptersOf(withoutHandling(withNotes(tell(rewind(trace, to), story), notes)).scenes);
  const starts = [0, ...chapters.slice(1).map(({ scenes }) => scenes[0]?.step ?? 0)];
  return starts
    .map((start, i) => ({
      title: chapters[i]?.title ?? null,
      from: Math.max(from, start),
      to: Math.min(to, (starts[i + 1] ?? Number.POSITIVE_INFINITY) - 1),
    }))
    .filter((chapter) => chapter.from <= chapter.to);
}
