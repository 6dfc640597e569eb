import type { Diagram } from '../../../engine/contract/diagram';
import type { Setup } from '../../../engine/kernel/world';
import { diagramOf, type Plan } from '../../shared/diagram';
import { machineFor } from '../model/protocol';
import type { AtomicCommit } from '../model/state';
import { shownState } from './story/newest';

const coordinator: Plan = {
  tones: {
    waiting: 'waiting',
    canCommit: 'waiting',
    preCommit: 'waiting',
    committed: 'good',
    doCommit: 'good',
    aborted: 'bad',
  },
  folds: { starting: 'down' },
  origins: { request: 'initial' },
  labels: {
    'down > initial': 'starts',
    'aborted > ended': 'done',
  },
  causes: {
    isTransfer: 'request',
    hasQueued: 'request',
    mustAbort: 'oneNo',
    mayCommit: 'allYes',
    votes: 'timeout',
    acks: 'timeout',
    hasOpenCommit: 'commitInLog',
    hasOpenAbort: 'abortInLog',
    hasBegun: 'undecided',
    mustAsk: 'undecided',
  },
};

const twoPhaseCoordinator: Plan = {
  ...coordinator,
  grids: [
    `
      initial  waiting  committed
      down     aborted  ended
    `,
  ],
  unsaved: { collecting: 'waiting', committing: 'committed', aborting: 'aborted' },
  labels: {
    ...coordinator.labels,
    'initial > waiting': 'request',
    'waiting > committed': 'allYes',
    'waiting > aborted': 'noOrTimeout',
    'committed > ended': 'done',
  },
};

const threePhaseCoordinator: Plan = {
  ...coordinator,
  grids: [
    `
      down     recovering  .          .
      initial  canCommit   preCommit  doCommit
      .        aborted     aborted    ended
    `,
  ],
  unsaved: { precommitting: 'preCommit', committing: 'doCommit', aborting: 'aborted' },
  labels: {
    ...coordinator.labels,
    'down > recovering': 'undecided',
    'initial > canCommit': 'request',
    'canCommit > preCommit': 'allYes',
    'canCommit > aborted': 'noOrTimeout',
    'preCommit > doCommit': 'allAcks',
    'preCommit > aborted': 'noOrTimeout',
    'doCommit > ended': 'done',
  },
};

/** The coordinator of the book asks after a restart only with `recovery: ask`. */
const neverAsking: Plan = {
  ...threePhaseCoordinator,
  grids: [
    `
      initial  canCommit  preCommit  doCommit
      down     aborted    aborted    ended
    `,
  ],
};

const participant: Plan = {
  tones: { prepared: 'waiting', uncertain: 'waiting', precommitted: 'waiting', committed: 'good', aborted: 'bad' },
  folds: { starting: 'down', working: 'idle' },
  origins: { votesYes: 'idle', votesNo: 'idle' },
  unsaved: { executing: 'prepared', committing: 'committed', aborting: 'aborted' },
  labels: {
    'down > idle': 'starts',
    'idle > aborted': 'votesNo',
  },
  causes: {
    canExecute: 'votesYes',
    couldExecute: 'votesYes',
    isNew: 'votesNo',
    failsToExecute: 'fails',
    isBegin: 'request',
    question: 'timeout',
    decision: 'timeout',
    doCommit: 'doCommit',
    Abort: 'Abort',
    'DECISION-REQUEST': 'asked',
    isOpen: 'yesInLog',
    hasCommitted: 'commitInLog',
    hasAborted: 'abortInLog',
  },
};

const twoPhaseParticipant: Plan = {
  ...participant,
  grids: [
    `
      down  idle     prepared  committed
      .     aborted  aborted   .
    `,
    `
      down     prepared  committed
      idle     prepared  .
      aborted  aborted   .
    `,
  ],
  labels: {
    ...participant.labels,
    'idle > prepared': 'votesYes',
    'prepared > committed': 'COMMIT',
    'prepared > aborted': 'ROLLBACK',
  },
};

const bookParticipant: Plan = {
  ...participant,
  grids: [
    `
      down     .        .         .
      idle     ready    prepared  committed
      aborted  aborted  aborted   .
    `,
  ],
  labels: {
    ...participant.labels,
    'idle > ready': 'votesYes',
    'ready > prepared': 'PreCommit',
    'ready > aborted': 'abortOrTimeout',
    'prepared > committed': 'commitOrTimeout',
    'prepared > aborted': 'Abort',
  },
};

const skeenParticipant: Plan = {
  ...participant,
  grids: [
    `
      down  uncertain  precommitted  committed
      idle  uncertain  leading       committed
      idle  aborted    aborted       .
    `,
  ],
  folds: { ...participant.folds, spreading: 'leading' },
  unsaved: { ...participant.unsaved, executing: 'uncertain' },
  labels: {
    ...participant.labels,
    'idle > uncertain': 'votesYes',
    'uncertain > precommitted': 'PreCommit',
    'uncertain > aborted': 'Abort',
    'uncertain > leading': 'takesOver',
    'precommitted > committed': 'doCommit',
    'precommitted > leading': 'takesOver',
    'leading > committed': 'onePrecommitted',
    'leading > aborted': 'nonePrecommitted',
  },
  causes: {
    ...participant.causes,
    takesPart: 'takesOver',
    TERMINATE: 'asked',
    'STATE-REQUEST': 'asked',
    lastCommit: 'failedLast',
    lastAbort: 'failedLast',
    concludesCommit: 'oneCommitted',
  },
};

export function diagrams({ processes, config }: Setup<AtomicCommit>): readonly Diagram[] {
  const plans = plansFor(config);
  return (['coordinator', 'participant'] as const).map((role) => {
    const own = processes.filter(({ kind }) => kind === role);
    return { ...diagramOf(role, machineFor(config.variant, role), own, plans[role]), shownState };
  });
}

function plansFor({ variant, recovery }: AtomicCommit['config']): Readonly<Record<AtomicCommit['kind'], Plan>> {
  if (variant === 'skeen') return { coordinator: threePhaseCoordinator, participant: skeenParticipant };
  if (variant !== 'book') return { coordinator: twoPhaseCoordinator, participant: twoPhaseParticipant };
  return { coordinator: recovery === 'ask' ? threePhaseCoordinator : neverAsking, participant: bookParticipant };
}
