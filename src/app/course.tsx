import type { ComponentType } from 'react';
import { openLogs } from '../add-ons/logs/page/log-files';
import { performShipped } from '../course/perform-lesson';
import { assert } from '../kernel/assert';
import type { PageStore } from '../page/contract';
import type { Registry } from '../runs/registry';
import { CoursePage } from '../views/course/course-page';
import type { Course } from '../views/course/use-course';
import type { FrameProps } from '../views/late/framed';
import { lateData } from '../views/late/late';
import { browserClock } from './browser-clock';
import { LectureList } from './late-parts';
import { shippedLessons as lessons } from './lessons';
import { keepLessons } from './offline/keep-lessons';
import { loadProtocols } from './registry';
import { startRound } from './start-round';
import { shippedPages, shippedQuestions } from './study-files';
import { browserStudyStore } from './study-storage';

/** The recorded logs that ship with the page show what this lesson teaches. */
const offers: Course['offers'] = [
  { lesson: 'the-leader-dies', labelId: 'check.logs.afterLesson', open: (page) => openLogs(page, 'example') },
];

/** All screens share it, so that a lesson is performed only once. */
let only: Course | null = null;

export async function courseFrame(main: PageStore): Promise<ComponentType<FrameProps>> {
  const registry = await loadProtocols(main);
  only ??= courseOf(main, registry);
  const course = only;
  void keepLessons(window, 'from now on');
  return ({ children }) => <CoursePage course={course}>{children}</CoursePage>;
}

function courseOf(main: PageStore, registry: Registry): Course {
  const library = { ...registry, questions: shippedQuestions };
  const lateLesson = lateData(async (id) => {
    const lesson = lessons.find((each) => each.id === id);
    assert(lesson !== undefined, 'the course opens only its own lessons');
    return performShipped(await lesson.load(), library);
  });
  const lateTexts = lateData(() => Promise.all(lessons.map(({ load }) => load())));
  return {
    lessons,
    library,
    pages: shippedPages,
    offers,
    store: browserStudyStore(main),
    lateLesson,
    lateTexts: () => lateTexts(''),
    Lectures: LectureList,
    practise: (practised) => void startRound(main, practised),
    main,
    clock: browserClock(window),
  };
}
