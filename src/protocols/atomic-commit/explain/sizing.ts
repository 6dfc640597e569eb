import type { Sizing } from '../../../engine/contract/sizing';
import { pickFields } from '../../shared/pick-fields';
import type { AtomicCommit } from '../model/state';
import { times } from './times';

export const sizing: Sizing<AtomicCommit> = {
  sizeOf: ({ config }) => ({ of: 'participants', count: config.participants.length }),
  resized: ({ config }) => ({ config: pickFields(config, ['variant', 'cooperation']) }),
  firstActs: () => ['C transfer 10 from P1'],
  times,
};
