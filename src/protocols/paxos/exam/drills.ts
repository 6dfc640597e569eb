import type { Exam } from '../../../engine/contract/exam';

export const drills: Exam['drills'] = {
  calm: {
    fields: { learners: 1 },
    prepares: ['run 1ms', 'P1 propose x', 'run 2s'],
    demands: ['expect L1 learned x', 'P2 propose y', 'run 2s', 'expect P2 done'],
  },
  'one-down': {
    fields: { learners: 1 },
    prepares: ['run 1ms', 'crash A3', 'P1 propose x', 'run 2s'],
    demands: ['expect L1 learned x'],
  },
  'split-votes': {
    fields: {
      disks: {
        A1: { promised: 1, accepted: { ballot: 1, value: 'x' } },
        A2: { promised: 2, accepted: { ballot: 2, value: 'y' } },
        A3: { promised: 2 },
      },
    },
    prepares: ['run 1ms', 'crash A3', 'P1 propose z', 'run 2s'],
    demands: ['expect P1 done'],
  },
  'own-value-is-older': {
    fields: {
      disks: {
        A1: { promised: 1, accepted: { ballot: 1, value: 'x' } },
        A2: { promised: 2, accepted: { ballot: 2, value: 'y' } },
        A3: { promised: 2, accepted: { ballot: 2, value: 'y' } },
      },
    },
    prepares: ['run 1ms', 'crash A3', 'P1 propose x', 'run 2s'],
    demands: ['expect P1 done'],
  },
  'one-witness-of-five': {
    isLast: true,
    fields: { acceptors: 5 },
    prepares: [
      'run 1ms',
      'crash A4 A5',
      'P1 propose x',
      'run 1s',
      'crash A1 A2',
      'start A4 A5',
      'P2 propose y',
      'run 2s',
    ],
    demands: ['expect P2 done'],
  },
  'one-witness-of-seven': {
    isLast: true,
    fields: { acceptors: 7 },
    prepares: [
      'run 1ms',
      'crash A5 A6 A7',
      'P1 propose x',
      'run 1s',
      'crash A1 A2 A3',
      'start A5 A6 A7',
      'P2 propose y',
      'run 2s',
    ],
    demands: ['expect P2 done'],
  },
  'ballot-nine-against-ten': {
    isLast: true,
    fields: {
      disks: {
        A1: { promised: 9, accepted: { ballot: 9, value: 'x' } },
        A2: { promised: 10, accepted: { ballot: 10, value: 'y' } },
        A3: { promised: 10, accepted: { ballot: 10, value: 'y' } },
      },
    },
    prepares: ['run 1ms', 'crash A3', 'P1 propose z', 'run 2s'],
    demands: ['expect P1 done'],
  },
};
