import type { ComponentType } from 'react';
import type { PageStore } from '../page/contract';
import type { QuestionArchive } from '../study/question-archive';
import type { FrameProps } from '../views/late/framed';
import { lateData } from '../views/late/late';
import { StudyPage } from '../views/study/study-page';
import type { Study } from '../views/study/use-study';
import { browserClock } from './browser-clock';
import { shippedLessons } from './lessons';
import { loadExplainers } from './protocol-parts';
import { loadProtocols } from './registry';
import { shippedQuestions } from './study-files';
import { browserStudyStore } from './study-storage';

const loadArchive = async (): Promise<QuestionArchive> => (await import('./question-archive')).archive;
const lateArchive = lateData(loadArchive);

export async function studyFrame(main: PageStore): Promise<ComponentType<FrameProps>> {
  const study = await loadStudy(main);
  return ({ children }) => <StudyPage study={study}>{children}</StudyPage>;
}

export async function loadStudy(main: PageStore): Promise<Study> {
  const { entries } = await loadProtocols(main);
  return {
    entries,
    explainers: await loadExplainers({ entries }),
    questions: shippedQuestions,
    lessons: shippedLessons,
    store: browserStudyStore(main),
    main,
    clock: browserClock(window),
    loadArchive,
    lateArchive: () => lateArchive(''),
    now: Date.now,
    seed: () => Math.floor(Math.random() * 1_000_000),
  };
}
