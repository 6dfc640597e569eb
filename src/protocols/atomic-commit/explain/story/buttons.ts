import type { Buttons } from '../../../../engine/contract/buttons';
import { buttonText, oneParticipant, requestTo } from '../../../shared/buttons';
import { coordinatorNow } from '../../model/processes';
import type { AtomicCommit } from '../../model/state';
import { say } from './parts';

export const buttons: Buttons<AtomicCommit> = {
  role: () => 'coordinator',
  leader: coordinatorNow,
  minority: (world) => oneParticipant(world, world.setup.config.participants),
  requestName: buttonText('transfer'),
  request: (world) => requestTo(world, world.setup.config.coordinator, 'transfer 10'),
  requestFields: [{ label: buttonText('amount'), word: 2 }],
  invitation: ({ setup }) => ({ because: say('opening.invitation', { count: setup.config.participants.length }) }),
};
