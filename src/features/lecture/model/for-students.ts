import type { Sentence } from '../../../engine/kernel/sentence';
import { importLesson } from '../../../engine/lessons/decks/import-lesson';
import type { PerformedLesson } from '../../../engine/lessons/perform-lesson';
import { isEmbedded } from '../../../engine/lessons/pictures';
import { excerpt } from '../../../engine/lessons/reading';
import type { Library } from '../../../engine/lessons/staging';
import { phrasesOfStop, withPhrases } from '../../../engine/lessons/stop-text';
import { succeed, type Tried } from '../../../engine/questions/mistake';
import type { Source } from '../../../engine/scenario/cut';
import type { Lecture } from './lecture';
import { packLecture } from './lecture-link';
import { fileOf, lectureOf, performSource } from './open-lecture';

/**
 * Any lecture or deck without what only its author may see. Converting a deck turns its hidden slides and speaker's notes into comments.
 * The link is written anew from the stops, so nothing else of the source reaches it. `pictureAt` gives the data of a picture's file.
 * `lesson` is the source as it was performed.
 */
export function forStudents(
  source: Source,
  library: Library,
  pictureAt: (path: string) => string | null = () => null,
): Tried<Lecture & { readonly link: string; readonly lesson: PerformedLesson }> {
  const lesson = performSource(source, library, importLesson);
  if (!lesson.ok) return lesson;
  const whole = lectureOf(lesson.value);
  const stops = whole.stops.map(({ comments: _, ...stop }) =>
    withPhrases(stop, (each) =>
      isPath(each.source) ? { ...each, source: pictureAt(each.source) ?? each.source } : each,
    ),
  );
  const lecture = { ...whole, stops, pdf: stops.some(({ page }) => page !== undefined) ? whole.pdf : undefined };
  const file = fileOf(lecture, library);
  return file.ok ? succeed({ ...lecture, lesson: lesson.value, link: `#lecture=${packLecture(file.value)}` }) : file;
}

/** What students get although the lecture does not show it, and what they lack. `pageCount` is that of its PDF, if it is known. */
export function warningsAbout({ pdf, stops }: Lecture, pageCount: number | null): readonly Sentence[] {
  const shown = new Set(stops.map(({ page }) => page));
  const count = Array.from({ length: pageCount ?? 0 }).filter((_, i) => !shown.has(i + 1)).length;
  const paths = new Set(stops.flatMap(phrasesOfStop).flatMap(({ source }) => (isPath(source) ? excerpt(source) : [])));
  return [
    ...(pdf !== undefined && pageCount === null ? [{ id: 'lecture.give.wholePdf', values: {} }] : []),
    ...(count > 0 ? [{ id: 'lecture.give.removedPages', values: { count } }] : []),
    ...(paths.size > 0 ? [{ id: 'lecture.give.noPictures', values: { names: [...paths].join(', ') } }] : []),
  ];
}

const isPath = (source: string | undefined): source is string => source !== undefined && !isEmbedded(source);
