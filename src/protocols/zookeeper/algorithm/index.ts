import { type Algorithm, algorithmOf } from '../../../engine/contract/algorithm';
import type { TextFiles, Texts } from '../../package';
import type { ZooKeeper } from '../model/state';
import { broadcast } from './broadcast';
import { cardVariables } from './card-variables';
import { discovery } from './discovery';
import { election } from './election';
import { loss } from './loss';
import { synchronization } from './synchronization';
import { variables } from './variables';

export const texts = (): TextFiles => import.meta.glob<Texts>('./words/*.json', { import: 'default' });
export const catalogueOf = (): string => zab.catalogue;

export const zab: Algorithm<ZooKeeper> = {
  catalogue: 'zookeeper-algorithm',
  variables,
  cardVariables,
  handlers: [...election, ...discovery, ...synchronization, ...broadcast, ...loss],
};

export const algorithms = { zookeeper: algorithmOf(zab) };
