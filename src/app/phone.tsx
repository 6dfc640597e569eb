import type { ComponentType } from 'react';
import { ClassStyles } from '../features/class/ui/class-styles';
import { PhonePage } from '../features/class/ui/phone-page';
import { CoursePage } from '../features/course/ui/course-page';
import { type Course, PractiseContext, type Practised } from '../features/course/ui/use-course';
import type { PageStore } from '../state/page/contract';
import type { RouteTo } from '../state/page/route';

/** A whole class loads this at once, so it has only what a vote needs. The course and the pictures follow. */
export function phoneOver(page: PageStore): ComponentType<RouteTo<'join'>> {
  const loadCourse = async (): Promise<Course> => (await import('./course')).courseOf(page);
  // The phone offers a round only after the course has loaded, and this module comes with it.
  const practise = (practised: Practised): void =>
    void import('./start-round').then(({ startRound }) => startRound(page, practised));
  return ({ room }) => (
    <PractiseContext value={practise}>
      <CoursePage course={null}>
        <ClassStyles>
          <PhonePage room={room} loadCourse={loadCourse} />
        </ClassStyles>
      </CoursePage>
    </PractiseContext>
  );
}
