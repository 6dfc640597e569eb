import type { ComponentType } from 'react';
import { CoursePage } from '../features/course/ui/course-page';
import { PractiseContext, type Practised } from '../features/course/ui/use-course';
import type { PageStore } from '../state/page/contract';
import type { FrameProps } from '../ui/late/framed';
import { courseOf } from './course';
import { startRound } from './start-round';

export function courseFrame(main: PageStore): ComponentType<FrameProps> {
  const course = courseOf(main);
  const practise = (practised: Practised): void => void startRound(main, practised);
  return ({ children }) => (
    <PractiseContext value={practise}>
      <CoursePage course={course}>{children}</CoursePage>
    </PractiseContext>
  );
}
