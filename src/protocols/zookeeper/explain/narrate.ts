import { type Deed, narratorOf } from '../../shared/narration';
import type { ZooKeeper } from '../model/state';
import { label } from './label';
import { writeRequest } from './request-text';

/** Facts that contain server ids. The texts show names instead. */
export const idFacts = new Set([
  ...[
    'leader',
    'from',
    'learner',
    'sid',
    'peer',
    'server',
    'self',
    'other',
    'ownLeader',
    'theirLeader',
    'winningLeader',
  ],
  ...['supporters', 'registered', 'acked', 'acks', 'heard', 'have'],
]);

/** Milestones come before decisions. The two most frequent decisions come last. */
export const weight = ({ type, name }: Deed): number => {
  if (type === 'milestone') return name === 'answered' ? 2 : 3;
  // The step did not do what its other sentence asks for.
  if (name === 'kept-after-truncation') return 2;
  return name === 'larger-sid-connects' || name === 'tell-the-looking' ? 0 : 1;
};

/** Describes the steps of ZooKeeper's servers in sentences. */
export const { narrate, readable } = narratorOf<ZooKeeper>({
  catalogue: 'zookeeper',
  idFacts,
  weight,
  label,
  request: writeRequest,
});
