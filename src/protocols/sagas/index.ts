import type { ProtocolPackage } from '../package';
import { lessonTopics } from './lesson-topics';

/** Transactions across services that hold no lock between two steps: sagas, TCC and the outbox. */
export const sagas: ProtocolPackage = {
  name: 'sagas',
  place: 5,
  lessonTopics,
  home: import.meta.url,
  protocols: ['saga', 'tcc', 'outbox'],
  load: () => import('./entries'),
  parts: {
    explain: () => import('./explain'),
    algorithms: () => import('./algorithm'),
  },
  tabs: [
    {
      name: 'Saga',
      place: 6,
      protocols: ['saga', 'tcc', 'outbox'],
      healthyRun: 'saga-completes',
      bestRuns: ['saga-compensates', 'tcc-cancels', 'outbox-dual-write'],
      variants: ['tcc-confirms', 'outbox-healthy'],
    },
  ],
  firstScenario: 'saga-compensates',
  files: () => import('./files'),
};
