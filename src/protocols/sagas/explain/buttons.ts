import type { Buttons } from '../../../engine/contract/buttons';
import { oneParticipant, requestTo } from '../../shared/buttons';
import { orderService, type Shop } from '../model/state';
import { say } from './situation';

export const buttons: Buttons<Shop> = {
  role: () => 'coordinator',
  leader: () => orderService,
  minority: (world) =>
    oneParticipant(
      world,
      world.processes.flatMap(({ id }) => (id === orderService ? [] : id)),
    ),
  requestName: say('story.verb.order'),
  request: (world) => requestTo(world, orderService, 'order 1'),
  requestFields: [{ label: say('story.button.items'), word: 2 }],
};
