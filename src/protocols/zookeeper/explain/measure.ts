import type { WriteMeasure } from '../../../engine/contract/write-measure';
import type { ZooKeeper } from '../model/state';

export const measure: WriteMeasure<ZooKeeper> = {
  ...{ writes: 'value', size: 'servers', ready: 'serving', write: 'leader create /x 1', isByClient: false },
  tellsResult: true,
  isOn: ({ history }) => history.length > 0,
};
