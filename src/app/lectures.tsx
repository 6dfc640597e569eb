import type { ComponentType } from 'react';
import type { PageStore } from '../page/contract';
import { CourseStyles } from '../views/course/course-styles';
import type { FrameProps } from '../views/late/framed';
import styles from '../views/lecture/lecture.css?url';
import { type Desk, DeskContext } from '../views/lecture/use-desk';
import { browserLectureStore } from './lecture-storage';
import { loadExplainers } from './protocol-parts';
import { loadProtocols } from './registry';
import { shippedQuestions } from './study-files';

/** What surrounds each view of the user's lectures. */
export async function deskFrame(main: PageStore): Promise<ComponentType<FrameProps>> {
  const registry = await loadProtocols(main);
  const desk: Desk = {
    store: browserLectureStore(window),
    library: { ...registry, questions: shippedQuestions },
    explainers: await loadExplainers(registry),
    main,
    now: Date.now,
  };
  return ({ children }) => (
    <DeskContext value={desk}>
      <CourseStyles />
      <link rel="stylesheet" href={styles} precedence="lecture" />
      {children}
    </DeskContext>
  );
}
