import type { LessonTopics } from '../../engine/contract/lesson-topics';
import type { ClaimKind } from './explain/story/kinds';

export const lessonTopics: Readonly<Record<string, LessonTopics<ClaimKind>>> = {
  zookeeper: {
    'five-servers': ['tooFew'],
    'split-brain': ['stepsDown', 'oldData'],
    'the-leader-dies': ['survives', 'lost', 'sync.drop', 'sync.missing'],
    'electing-a-leader': ['elected'],
    'path-of-a-write': ['committed'],
  },
};
