import type { ComponentType } from 'react';
import { CoursePage } from '../features/course/ui/course-page';
import { PractiseContext, type Practised } from '../features/course/ui/use-course';
import type { PageStore } from '../state/page/contract';
import type { FrameProps } from '../ui/late/framed';
import { keepOffline } from '../ui/late/keep-offline';
import { courseOf } from './course';
import { startRound } from './start-round';

let keepsLessons = false;

export function courseFrame(main: PageStore): ComponentType<FrameProps> {
  const course = courseOf(main);
  const practise = (practised: Practised): void => void startRound(main, practised);
  if (!keepsLessons) void keepOffline(window, 'lessons', 'from now on');
  keepsLessons = true;
  return ({ children }) => (
    <PractiseContext value={practise}>
      <CoursePage course={course}>{children}</CoursePage>
    </PractiseContext>
  );
}
