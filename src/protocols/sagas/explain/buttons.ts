import type { Buttons } from '../../../engine/contract/buttons';
import type { Invitation } from '../../../engine/contract/key-sentences';
import { nameIn, type World } from '../../../engine/kernel/world';
import { oneParticipant, requestTo } from '../../shared/buttons';
import { account, orderService, type Shop, stock } from '../model/state';
import { diskOf, say } from './situation';

export const buttons: Buttons<Shop> = {
  role: () => 'coordinator',
  killsByName: true,
  leader: () => orderService,
  minority: (world) =>
    oneParticipant(
      world,
      world.processes.flatMap(({ id }) => (id === orderService ? [] : id)),
    ),
  requestName: say('story.verb.order'),
  request: (world) => requestTo(world, orderService, 'order 1'),
  requestFields: [{ label: say('story.button.items'), word: 2 }],
  invitation,
};

/** Crash points send `request`, and stored links replay it. So only the invitation orders more than the account can pay. */
function invitation(world: World<Shop>): Invitation | null {
  const { pattern, price } = world.setup.config;
  if (pattern !== 'saga') return { because: say(`story.opening.invitation.${pattern}`) };
  const [cost, { free }] = [2 * price, diskOf(world, account)];
  if (cost <= free || diskOf(world, stock).free < 2) return null;
  return {
    request: { says: say('story.opening.invitation'), command: `${nameIn(world, orderService)} order 2` },
    because: say('story.opening.invitation.because', { cost, free }),
  };
}
