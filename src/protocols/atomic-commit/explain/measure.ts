import type { WriteMeasure } from '../../../engine/contract/write-measure';
import type { AtomicCommit } from '../model/state';

/** Each participant needs the new balance on its disk, and the coordinator its decision. */
export const measure: WriteMeasure<AtomicCommit> = {
  ...{ writes: 'transaction', size: 'participants', ready: null, write: 'C transfer 10', isByClient: false },
  tellsResult: true,
  isOn: ({ log }) => log.some(({ type }) => type === 'redo' || type === 'commit'),
};

export const threePhaseMeasure: WriteMeasure<AtomicCommit> = { ...measure, fields: { config: { variant: 'skeen' } } };
