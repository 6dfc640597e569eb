import type { ProtocolPackage } from '../package';
import { files } from './files';
import { lessonTopics } from './lesson-topics';

/** Apache ZooKeeper: leader election, discovery, synchronization and broadcast. */
export const zookeeper: ProtocolPackage = {
  name: 'zookeeper',
  place: 1,
  rulesOfLessons: { 'electing-a-leader': ['voteBeats'], 'path-of-a-write': ['commitsProposal'] },
  lessonTopics,
  home: import.meta.url,
  protocols: ['zookeeper'],
  load: () => import('./entries'),
  parts: {
    explain: () => import('./explain'),
    algorithms: () => import('./algorithm'),
    inside: () => import('./panels/inside'),
    panels: () => import('./panels'),
    exams: () => import('./exam'),
  },
  tabs: [
    {
      name: 'ZooKeeper',
      place: 1,
      protocols: ['zookeeper'],
      healthyRun: 'main-job',
      bestRuns: ['main-leader-dies', 'fle-3', 'rec-5', 'rec-3-lost'],
      variants: [],
    },
  ],
  firstScenario: 'main-job',
  files: async () => ({ files }),
};
