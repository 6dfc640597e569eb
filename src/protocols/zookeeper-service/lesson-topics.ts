import type { LessonTopics } from '../../engine/contract/lesson-topics';
import { lessonTopics as zookeeper } from '../zookeeper/lesson-topics';
import type { ClaimKind } from './explain/story/kinds';

export const lessonTopics: Readonly<Record<string, LessonTopics<ClaimKind>>> = {
  'zookeeper-service': {
    locks: ['holds.lock', 'holds.shared'],
    sessions: ['sessionExpired', 'sessionClosed'],
    watches: ['notified', 'missed'],
    ...zookeeper.zookeeper,
    znodes: ['created'],
  },
};
