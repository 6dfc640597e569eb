import { useMemo } from 'react';
import type { Phrase } from '../../../engine/lessons/lesson';
import type { PerformedStop } from '../../../engine/lessons/perform-lesson';
import type { Question } from '../../../engine/questions/question';
import { type Loaded, useLoaded } from '../../../ui/late/use-loaded';
import type { Course } from '../../course/ui/use-course';

type Pictures = typeof import('./phone-pictures');

export interface PhoneStop {
  readonly pictures: Pictures | null;
  /** Null while it loads, and if this phone cannot show it. */
  readonly stop: PerformedStop | null;
  /** Of all stops. */
  readonly phrases: readonly Phrase[];
  readonly isLoading: boolean;
}

const loadPictures = (): Promise<Pictures> => import('./phone-pictures');
const noQuestions: readonly Question[] = [];

/** Loads the protocols of a lecture, and performs one stop. Only key points load the questions. Each stop tries a failed download again. */
export function usePhoneStop(text: string | null, at: number, loadedCourse: Loaded<Course>): PhoneStop {
  const loadedPictures = useLoaded(loadPictures, at);
  const [course, pictures] = [loadedCourse.data, loadedPictures.data];
  const lesson = useMemo(() => (text === null ? null : (pictures?.readParcel(text) ?? null)), [pictures, text]);
  const loadProtocols = useMemo(
    () => course && pictures && lesson && (() => course.loadOpenings(pictures.openingsOf(lesson.stops))),
    [course, pictures, lesson],
  );
  const loadedProtocols = useLoaded(loadProtocols, at);
  const hasKeyPoints = lesson !== null && pictures?.questionsOf(lesson.stops.slice(at, at + 1)).length !== 0;
  const files = useLoaded(hasKeyPoints && course !== null ? course.loadStudyFiles : null, at);
  const questions = hasKeyPoints ? (files.data?.questions ?? null) : noQuestions;
  const library = useMemo(
    () => loadedProtocols.data && questions && { ...loadedProtocols.data, questions },
    [loadedProtocols.data, questions],
  );
  const stop = useMemo(
    () => pictures && lesson && library && pictures.stopOfParcel(lesson, at, library),
    [pictures, lesson, at, library],
  );
  const phrases = useMemo(() => (pictures && lesson ? pictures.phrasesOfParcel(lesson) : []), [pictures, lesson]);
  const isUnreadable = text !== null && pictures !== null && lesson === null;
  const hasFailed = [loadedCourse, loadedPictures, loadedProtocols, files].some((each) => each.hasFailed);
  return { pictures, stop, phrases, isLoading: library === null && !isUnreadable && !hasFailed };
}
