import type { Exam } from '../../../engine/contract/exam';

export const drills: Exam['drills'] = {
  calm: {
    fields: { servers: 3 },
    prepares: ['run 15s'],
    demands: [
      'leader create /z "9"',
      'run 1s',
      'expect S1 znode /z "9"',
      'expect S2 znode /z "9"',
      'expect S3 znode /z "9"',
    ],
  },
  'one-down': {
    fields: {
      servers: 3,
      start: 'none',
      disks: { S1: { log: ['1.1', '1.2'] }, S2: { log: ['1.1'] }, S3: { log: ['1.1', '1.2'] } },
    },
    prepares: ['start S1 S2', 'run 15s'],
    demands: ['leader create /z "9"', 'run 1s', 'expect S1 znode /z "9"', 'expect S2 znode /z "9"'],
  },
  'newer-epoch-smaller-zxid': {
    fields: {
      servers: 3,
      start: 'none',
      disks: {
        S1: { currentEpoch: 3, log: ['1.1'] },
        S2: { currentEpoch: 2, log: ['1.1', '2.1'] },
        S3: { currentEpoch: 3, log: ['1.1'] },
      },
    },
    prepares: ['start S1 S2', 'run 15s'],
    demands: ['leader create /z "9"', 'run 1s', 'expect S1 znode /z "9"', 'expect S2 znode /z "9"'],
  },
  'four-servers': {
    fields: { servers: 4 },
    prepares: ['run 15s'],
    demands: ['leader create /z "9"', 'run 1s', 'expect S1 znode /z "9"', 'expect S4 znode /z "9"'],
  },
  'leader-in-minority': {
    fields: { servers: 5 },
    prepares: ['run 2s', 'partition S4 S5 / S1 S2 S3', 'S5 create /a', 'run 15s', 'heal', 'run 15s'],
    demands: ['leader create /z "9"', 'run 1s', 'expect S1 znode /z "9"', 'expect S5 znode /z "9"'],
  },
  'slow-leader-disk': {
    fields: { servers: 3, start: 'none', disks: { S1: { log: ['1.1'] }, S2: { log: ['1.1'] }, S3: { log: ['1.1'] } } },
    prepares: [
      'start S2 S3',
      'run 2s',
      'slow disk S3 100x',
      'S3 create /a',
      'run 50ms',
      'crash S2 S3',
      'slow disk S3 1x',
      'start S1 S3',
      'run 15s',
    ],
    demands: ['leader create /z "9"', 'run 1s', 'expect S1 znode /z "9"', 'expect S3 znode /z "9"'],
  },
  'two-of-five-down': {
    fields: { servers: 5, start: 'none' },
    prepares: ['start S1 S2 S3', 'run 15s'],
    demands: ['leader create /z "9"', 'run 1s', 'expect S1 znode /z "9"', 'expect S3 znode /z "9"'],
  },
  'older-epoch-larger-counter': {
    fields: {
      servers: 3,
      start: 'none',
      disks: {
        S1: { log: ['1.1', '1.2', '2.1'] },
        S2: { currentEpoch: 2, log: ['1.1', '1.2'] },
        S3: { log: ['1.1', '1.2', '2.1'] },
      },
    },
    prepares: ['start S1 S2', 'run 15s'],
    demands: ['leader create /z "9"', 'run 1s', 'expect S1 znode /z "9"', 'expect S2 znode /z "9"'],
  },
};
