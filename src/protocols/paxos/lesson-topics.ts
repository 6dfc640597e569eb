import type { LessonTopics } from '../../engine/contract/lesson-topics';
import type { ClaimKind } from './explain/story/kinds';

export const lessonTopics: Readonly<Record<string, LessonTopics<ClaimKind>>> = {
  paxos: { 'two-proposers': ['duel', 'mustPropose'], 'choosing-one-value': ['chosen'] },
  'multi-paxos': { 'from-value-to-log': ['leadsAll', 'slotChosen'] },
  'fast-paxos': { 'fast-paxos-and-commit': ['offers', 'collision'] },
  'paxos-commit': { 'fast-paxos-and-commit': ['fixed.commit', 'fixed.abort', 'takesOver'] },
};
