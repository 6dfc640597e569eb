import type { ProtocolPackage } from '../package';
import { lessonTopics } from './lesson-topics';

/** Raft, as in Ongaro's dissertation. */
export const raft: ProtocolPackage = {
  name: 'raft',
  place: 3,
  rulesOfLessons: {
    'terms-and-votes': ['grantsVote', 'winsElection'],
    'the-log': ['grantsVote', 'acceptsEntries', 'mergeLog', 'followerCommit', 'newMatchIndex'],
    'figure-8': ['leaderCommit'],
  },
  lessonTopics,
  home: import.meta.url,
  protocols: ['raft'],
  load: () => import('./entries'),
  parts: {
    explain: () => import('./explain'),
    algorithms: () => import('./algorithm'),
    exams: () => import('./exam'),
  },
  tabs: [
    {
      name: 'Raft',
      place: 2,
      protocols: ['raft'],
      healthyRun: 'raft-healthy',
      bestRuns: ['raft-election', 'raft-commit', 'raft-split-brain', 'raft-figure-8'],
      variants: [],
    },
  ],
  firstScenario: 'raft-election',
  files: () => import('./files'),
};
