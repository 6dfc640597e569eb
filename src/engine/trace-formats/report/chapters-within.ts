import { frameInterval, rewind } from '../../kernel/run';
import { type SaidNote, withNotes } from '../../narration/notes';
import { withoutHandling } from '../../narration/without-handling';
import { chaptersOf } from '../../story/chapters';
import { tell } from '../../story/telling';
import { type ChapterRange, chapterRanges } from '../chapter-ranges';
import type { StepRange } from '../step-range';
import type { ReportedRun } from './reported-run';

/** Divides a range into the chapters of the page. It yields empty pieces, so that the page can respond meanwhile. */
export function* chaptersWithin(
  { trace, entry: { story } }: ReportedRun,
  { from, to }: StepRange,
  notes: readonly SaidNote[],
): Generator<string, readonly ChapterRange[]> {
  for (let end = frameInterval - 1; end < to; end += frameInterval) {
    tell(rewind(trace, end), story);
    yield '';
  }
  const shown = rewind(trace, to);
  const told = chaptersOf(withoutHandling(withNotes(tell(shown, story), notes)).scenes);
  return chapterRanges({ chapters: told.length > 0 ? told : [{ title: null, scenes: [] }] }, shown)
    .filter((chapter) => chapter.to >= from)
    .map((chapter) => ({ ...chapter, from: Math.max(from, chapter.from) }));
}
