import type { LessonTopics } from '../../engine/contract/lesson-topics';
import type { ClaimKind } from './explain/story/kinds';

export const lessonTopics: Readonly<Record<string, LessonTopics<ClaimKind>>> = {
  raft: {
    'reads-and-members': ['reads', 'membersCommitted'],
    'crashes-and-retries': ['repeats'],
    'terms-and-votes': ['leads'],
    'the-log': ['committed', 'replaces', 'caughtUp'],
  },
};
