import type { WriteMeasure } from '../../../engine/contract/write-measure';
import type { PaxosCommit } from '../model/commit/state';
import type { FastPaxos } from '../model/fast/state';
import type { MultiPaxos } from '../model/multi/state';
import type { Paxos } from '../model/state';

/** Without a leader, each value needs both phases. */
export const measure: WriteMeasure<Paxos> = {
  ...{ writes: 'value', size: 'servers', ready: null, write: 'S1 propose x', isByClient: false, tellsResult: true },
  isOn: ({ accepted }) => accepted !== null,
};

export const multiMeasure: WriteMeasure<MultiPaxos> = {
  ...{
    writes: 'value',
    size: 'servers',
    ready: 'leads',
    write: 'leader propose x',
    isByClient: false,
    tellsResult: false,
  },
  isOn: ({ slots }) => slots.votes.length > 0,
};

/** P1 coordinates, and P2 is the client. Both count the votes. */
export const fastMeasure: WriteMeasure<FastPaxos> = {
  ...{ writes: 'value', size: 'acceptors', fields: { proposers: '2', learners: '0' }, ready: 'opened' },
  ...{ write: 'P2 propose x', isByClient: true, tellsResult: false },
  isOn: ({ accepted }) => accepted !== null,
};

/** The client is the participant that begins. Its answer is the decision. */
export const commitMeasure: WriteMeasure<PaxosCommit> = {
  ...{ writes: 'transaction', size: 'participants', fields: { acceptors: '3' }, ready: null },
  ...{ write: 'P1 transfer 10', isByClient: true, tellsResult: true },
  isOn: ({ vote, votes }) => vote !== null || votes.some((each) => each !== null),
};
