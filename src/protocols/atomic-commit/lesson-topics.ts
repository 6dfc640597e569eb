import type { LessonTopics } from '../../engine/contract/lesson-topics';
import type { ClaimKind } from './explain/story/kinds';

export const lessonTopics: Readonly<Record<string, LessonTopics<ClaimKind>>> = {
  'two-phase-commit': { 'why-2pc-blocks': ['blocked', 'blocked.vain'], 'all-or-nothing': ['commit', 'abort'] },
  'three-phase-commit': { 'third-phase': ['precommits', 'takesOver', 'timer.commit', 'timer.abort'] },
};
