import outline from 'virtual:built/outline';
import type { ListedLesson } from '../engine/lessons/lesson';
import { loadBuilt } from './built/load-built';

/** Their heads. The stops of each load on demand. */
export const shippedLessons: readonly ListedLesson[] = outline.lessons.map((head) => ({
  ...head,
  load: async () => (await loadBuilt(`lessons/${head.id}`)).lesson,
}));
