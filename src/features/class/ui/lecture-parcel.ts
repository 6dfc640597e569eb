import type { Block, Lesson } from '../../../engine/lessons/lesson';
import { longestLesson } from '../../../engine/lessons/lesson';
import { type PerformedLesson, type PerformedStop, performLesson } from '../../../engine/lessons/perform-lesson';
import { readLesson } from '../../../engine/lessons/read-lesson';
import type { Library } from '../../../engine/lessons/staging';
import { crc32 } from '../../../engine/trace-formats/crc32';
import { lectureMarkdown } from '../../lecture/model/lecture-markdown';
import { lectureOf } from '../../lecture/model/open-lecture';
import type { Parcel } from '../model/pieces';

/** The file of a lecture with only what the projector shows: no notes, and no marked answer. */
export const publicText = (lesson: PerformedLesson): string =>
  lectureMarkdown(lectureOf({ ...lesson, stops: lesson.stops.map(publicStop) }));

function publicStop(stop: PerformedStop): PerformedStop {
  const isShown = ({ type }: Block): boolean =>
    type === 'remark' || (type === 'list' && stop.kind === 'remember' && stop.question === null);
  const texts = Object.fromEntries(
    Object.entries(stop.texts).map(([language, text]) => [
      language,
      { ...text, blocks: text.blocks.filter(isShown), afterwards: text.afterwards.filter(isShown) },
    ]),
  );
  return stop.kind === 'predict' ? { ...stop, texts, answer: null } : { ...stop, texts };
}

/** Phones could not read a longer file. Without it, they still vote. */
export function parcelOf(lesson: PerformedLesson): Parcel {
  const text = publicText(lesson);
  return { id: crc32(text), text: text.length > longestLesson ? '' : text };
}

/** Null if this version cannot read it. */
export function readParcel(text: string): Lesson | null {
  const read = readLesson({ file: 'class.md', text });
  return read.ok ? read.value : null;
}

/** Each stop of a parcel opens its own run, so a phone computes only the one that it shows. */
export function stopOfParcel(lesson: Lesson, at: number, library: Library): PerformedStop | null {
  const stop = lesson.stops[at];
  const performed = stop && performLesson({ ...lesson, stops: [stop] }, library);
  return performed?.ok ? (performed.value.stops[0] ?? null) : null;
}
