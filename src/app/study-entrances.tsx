import { type ComponentType, useEffect } from 'react';
import type { PageStore } from '../page/contract';
import type { RouteTo } from '../page/route';
import { WaitingScreen } from '../views/screen/waiting-screen';
import { resume } from '../views/study/study-store';
import { browserStudyStore } from './study-storage';

export function resumeOver(page: PageStore): ComponentType<RouteTo<'resume'>> {
  return function Resume({ last }) {
    useEffect(() => resume(browserStudyStore(page), last), [last]);
    return <WaitingScreen />;
  };
}

export async function assignmentOver(page: PageStore): Promise<ComponentType<RouteTo<'assignment'>>> {
  const [study, { openLinkedAssignment }] = await Promise.all([
    import('./study').then(({ loadStudy }) => loadStudy(page)),
    import('../views/study/linked-assignment'),
  ]);
  return function Assignment({ link }) {
    useEffect(() => void openLinkedAssignment(study, link), [link]);
    return <WaitingScreen />;
  };
}
