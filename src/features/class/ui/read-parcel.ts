import { phrasesIn } from '../../../engine/lessons/blocks';
import { carrierOf, carrying } from '../../../engine/lessons/carrier';
import { headlinePhrases, type Lesson, type Phrase } from '../../../engine/lessons/lesson';
import { type PerformedStop, performLesson } from '../../../engine/lessons/perform-lesson';
import { readLesson } from '../../../engine/lessons/read-lesson';
import type { Library } from '../../../engine/lessons/staging';

/** Null if this version cannot read it. */
export function readParcel(text: string): Lesson | null {
  const read = readLesson({ file: 'class.md', text });
  return read.ok ? read.value : null;
}

export const phrasesOfParcel = ({ stops }: Lesson): readonly Phrase[] =>
  stops
    .flatMap(({ bodies }) => Object.values(bodies))
    .flatMap((body) => [...headlinePhrases(body), ...phrasesIn(body.blocks)]);

/** Each stop of a parcel opens its own run, so a phone computes only the one that it shows. */
export function stopOfParcel(lesson: Lesson, at: number, library: Library): PerformedStop | null {
  const lessons = lesson.stops.map((stop): Lesson => ({ ...lesson, stops: [stop] }));
  const shown = lessons[at];
  const performed = shown && carrying(carrierOf(lessons, library), () => performLesson(shown, library));
  return performed?.ok ? (performed.value.stops[0] ?? null) : null;
}
