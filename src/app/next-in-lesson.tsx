import type { JSX } from 'react';
import type { PageStore } from '../page/contract';
import { NextInLesson } from '../views/course/around/next-in-lesson';
import { lateData } from '../views/late/late';
import { browserClock } from './browser-clock';
import { shippedLessons } from './lessons';
import { loadProtocols } from './registry';
import { startRound } from './start-round';
import { browserStudyStore } from './study-storage';

export function nextInLessonOver(page: PageStore): () => JSX.Element {
  const store = browserStudyStore(page);
  const lateWorkshop = lateData(async () => ({ registry: await loadProtocols(page), clock: browserClock(window) }));
  return () => (
    <NextInLesson
      lessons={shippedLessons}
      store={store}
      practise={(practised) => void startRound(page, practised)}
      lateWorkshop={() => lateWorkshop('')}
    />
  );
}
