import type { LessonTopics } from '../../engine/contract/lesson-topics';

export const lessonTopics: Readonly<Record<string, LessonTopics>> = {
  saga: { 'tcc-and-sagas': ['applied', 'compensated'] },
  tcc: { 'tcc-and-sagas': ['tried', 'confirming', 'cancelling'] },
  outbox: { 'tcc-and-sagas': ['placed', 'delivered'] },
};
