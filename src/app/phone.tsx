import type { ComponentType } from 'react';
import { ClassStyles } from '../features/class/ui/class-styles';
import { PhonePage } from '../features/class/ui/phone-page';
import { CoursePage } from '../features/course/ui/course-page';
import type { Course } from '../features/course/ui/use-course';
import type { PageStore } from '../state/page/contract';
import type { RouteTo } from '../state/page/route';

/** A whole class loads this at once, so it has only what a vote needs. The course and the pictures follow. */
export function phoneOver(page: PageStore): ComponentType<RouteTo<'join'>> {
  const loadCourse = async (): Promise<Course> => (await import('./course')).courseOf(page);
  return ({ room }) => (
    <CoursePage course={null}>
      <ClassStyles>
        <PhonePage room={room} loadCourse={loadCourse} />
      </ClassStyles>
    </CoursePage>
  );
}
