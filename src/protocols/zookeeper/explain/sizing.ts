import type { Sizing } from '../../../engine/kernel/sizing';
import { pickFields } from '../../shared/pick-fields';
import type { ZooKeeper } from '../model/state';

export const sizing: Sizing<ZooKeeper> = {
  sizeOf: ({ config }) => ({ of: 'servers', count: config.voters.length }),
  resized: ({ config }) => ({
    fields: { config: pickFields(config, ['variant', 'syncRule']) },
    request: 'S1 create /hello "world"',
  }),
};
