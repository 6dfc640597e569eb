import type { ComponentType } from 'react';
import type { PageStore } from '../page/contract';
import type { RouteTo } from '../page/route';
import { ClassStyles } from '../views/class/class-styles';
import { PhonePage } from '../views/class/phone-page';
import { CoursePage } from '../views/course/course-page';
import type { Course } from '../views/course/use-course';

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
