import type { Exam } from '../../../engine/contract/exam';

export const twoPhaseDrills: Exam['drills'] = {
  calm: {
    fields: { participants: 3 },
    prepares: ['run 1ms', 'C transfer 10', 'run 2s'],
    demands: ['expect P1 committed', 'expect P3 committed'],
  },
  'long-silence': {
    fields: { participants: 3 },
    prepares: ['run 1ms', 'C transfer 10', 'run until C sends COMMIT', 'crash C', 'run 60s', 'start C', 'run 5s'],
    demands: ['expect P3 committed'],
  },
  'restart-in-silence': {
    fields: { participants: 3 },
    prepares: [
      'run 1ms',
      'C transfer 10',
      'run until C sends COMMIT',
      'crash C P3',
      'start P3',
      'run 5s',
      'start C',
      'run 5s',
    ],
    demands: ['expect P3 committed'],
  },
  'silence-after-a-no': {
    fields: { participants: 3 },
    prepares: [
      'run 1ms',
      'P1 refuse',
      'C transfer 10',
      'run 0.5ms',
      'crash C',
      'run 50ms',
      'crash P3',
      'start P3',
      'run 60s',
      'start C',
      'run 5s',
    ],
    demands: ['expect P3 aborted'],
  },
  'one-of-five-is-down': {
    isLast: true,
    fields: { participants: 5 },
    prepares: ['run 1ms', 'crash P5', 'C transfer 10', 'run 2s'],
    demands: ['expect P1 aborted'],
  },
};

export const threePhaseDrills: Exam['drills'] = {
  'coordinator-dies': {
    fields: { config: { variant: 'skeen' } },
    prepares: ['run 1ms', 'C transfer 10', 'run until C sends PreCommit', 'crash C', 'run 2s'],
    demands: ['expect P1 free', 'expect P3 free'],
  },
  'backup-lacks-precommit': {
    fields: { config: { variant: 'skeen' } },
    prepares: [
      'run 1ms',
      'C transfer 10',
      'run until C sends PreCommit',
      'drop PreCommit C -> P1',
      'run 6ms',
      'crash C',
      'run until P1 free',
      'crash P1 P2',
      'run 2s',
    ],
    demands: ['expect P3 free'],
  },
};
