import type { LessonTopics } from '../../engine/contract/lesson-topics';

export const lessonTopics: Readonly<Record<string, LessonTopics>> = {
  saga: { 'tcc-and-sagas': ['applied', 'compensated', 'waiting'] },
  tcc: { 'tcc-and-sagas': ['tried', 'confirming', 'cancelling', 'waiting'] },
  outbox: { 'tcc-and-sagas': ['placed', 'delivered', 'waiting'] },
};
