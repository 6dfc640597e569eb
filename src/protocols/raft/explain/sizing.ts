import type { Sizing } from '../../../engine/kernel/sizing';
import { pickFields } from '../../shared/pick-fields';
import type { Raft } from '../model/state';

export const sizing: Sizing<Raft> = {
  sizeOf: ({ config }) => ({ of: 'servers', count: config.members.voters.length }),
  resized: ({ config }) => ({
    fields: { config: pickFields(config, ['preVote', 'checkQuorum', 'reads', 'backOff']) },
    request: 'leader set x 1',
  }),
};
