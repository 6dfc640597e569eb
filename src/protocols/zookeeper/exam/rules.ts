import type { WritableRule } from '../../../engine/contract/exam';
import * as written from '../model/written';
import * as cases from './cases';

export const rules: readonly WritableRule[] = [
  {
    ...written.voteBeats,
    drawCase: cases.voteBeats,
    inputs: { theirs: '{epoch, zxid, id}', mine: '{epoch, zxid, id}' },
    returns: 'boolean',
    body: [
      'if (theirs.epoch !== mine.epoch) return theirs.epoch > mine.epoch;',
      'if (theirs.zxid !== mine.zxid) return theirs.zxid > mine.zxid;',
      'return theirs.id > mine.id;',
    ],
  },
  {
    ...written.commitsProposal,
    drawCase: cases.commitsProposal,
    inputs: { acks: 'number[]', leader: 'number', voters: 'number' },
    returns: 'boolean',
    body: ['return acks.length > voters / 2;'],
  },
];
