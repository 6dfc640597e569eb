import type { ProtocolPackage } from '../package';
import { lessonTopics } from './lesson-topics';

/** Atomic commit: two-phase commit with its presumptions, and three-phase commit. */
export const atomicCommit: ProtocolPackage = {
  name: 'atomic-commit',
  place: 2,
  rulesOfLessons: { 'all-or-nothing': ['decide'], 'why-2pc-blocks': ['inDoubt'], 'third-phase': ['terminate'] },
  lessonTopics,
  home: import.meta.url,
  protocols: ['two-phase-commit', 'three-phase-commit'],
  load: () => import('./entries'),
  parts: {
    explain: () => import('./explain'),
    algorithms: () => import('./algorithm'),
    panels: () => import('./panels'),
    exams: () => import('./exam'),
  },
  tabs: [
    {
      name: '2PC',
      place: 4,
      protocols: ['two-phase-commit'],
      healthyRun: 's-2pc-1',
      bestRuns: ['s-2pc-2', 's-2pc-5', 'main-two-phase'],
      variants: ['presumed-abort', 'presumed-commit'],
    },
    {
      name: '3PC',
      place: 5,
      protocols: ['three-phase-commit'],
      healthyRun: 's-3pc-2-phases',
      bestRuns: ['main-skeen', 'main-book', 'cell-x5-skeen'],
      variants: ['skeen-healthy'],
    },
  ],
  firstScenario: 'main-two-phase',
  files: () => import('./files'),
};
