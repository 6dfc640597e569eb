import type { JSX } from 'react';
import { performShipped } from '../course/perform-lesson';
import { assert } from '../kernel/assert';
import type { PageStore } from '../page/contract';
import type { Registry } from '../runs/registry';
import { CoursePage } from '../views/course/course-page';
import type { Course } from '../views/course/use-course';
import { lateData } from '../views/late/late';
import type { AddOn } from './add-ons';
import { browserClock } from './browser-clock';
import { shippedLessons as lessons } from './lessons';
import { keepLessons } from './offline/keep-lessons';
import { shippedPages, shippedQuestions } from './study-files';
import { browserStudyStore } from './study-storage';

export function courseOver(
  main: PageStore,
  registry: Registry,
  Lectures: Course['Lectures'],
  addOns: readonly AddOn[],
): () => JSX.Element {
  const library = { ...registry, questions: shippedQuestions };
  const lateLesson = lateData(async (id) => {
    const lesson = lessons.find((each) => each.id === id);
    assert(lesson !== undefined, 'the course opens only its own lessons');
    return performShipped(await lesson.load(), library);
  });
  const lateTexts = lateData(() => Promise.all(lessons.map(({ load }) => load())));
  const course: Course = {
    lessons,
    library,
    pages: shippedPages,
    offers: addOns.map(({ offer }) => offer),
    store: browserStudyStore(window),
    lateLesson,
    lateTexts: () => lateTexts(''),
    Lectures,
    main,
    clock: browserClock(window),
  };
  void keepLessons(window, 'from now on');
  return () => <CoursePage course={course} />;
}
