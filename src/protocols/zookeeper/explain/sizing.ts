import type { Sizing } from '../../../engine/contract/sizing';
import { pickFields } from '../../shared/pick-fields';
import type { ZooKeeper } from '../model/state';
import { times } from './times';

export const sizing: Sizing<ZooKeeper> = {
  sizeOf: ({ config }) => ({ of: 'servers', count: config.voters.length }),
  nonVoters: { of: 'observers', state: 'observing', countIn: ({ config }) => config.observers.length },
  switches: [
    {
      key: 'variant',
      value: 'paper',
      labelId: 'zookeeper.switch.paper',
      excludesNonVoters: true,
      isOn: ({ config }) => config.variant === 'paper',
    },
  ],
  resized: ({ config }) => ({ config: pickFields(config, ['syncRule']) }),
  firstActs: ({ processes }) => [`${processes[0]?.name} create /hello "world"`],
  times,
};
