import type { ProtocolPackage } from '../package';
import { lessonTopics } from './lesson-topics';

/** Paxos for one value, Multi-Paxos for a log of values, and Paxos Commit for a transaction. */
export const paxos: ProtocolPackage = {
  name: 'paxos',
  place: 4,
  rulesOfLessons: { 'choosing-one-value': ['promises', 'pickValue'], 'two-proposers': ['onAccept'] },
  lessonTopics,
  home: import.meta.url,
  protocols: ['paxos', 'multi-paxos', 'fast-paxos', 'paxos-commit'],
  load: () => import('./entries'),
  parts: {
    explain: () => import('./explain'),
    algorithms: () => import('./algorithm'),
    exams: () => import('./exam'),
  },
  tabs: [
    {
      name: 'Paxos',
      place: 3,
      protocols: ['paxos', 'multi-paxos', 'fast-paxos', 'paxos-commit'],
      healthyRun: 'paxos-one-value',
      bestRuns: ['paxos-must-propose', 'paxos-duel', 'multi-paxos-leader-dies'],
      variants: ['multi-paxos-log', 'fast-paxos-any-value', 'paxos-commit-all-prepared'],
    },
  ],
  firstScenario: 'paxos-one-value',
  files: () => import('./files'),
};
