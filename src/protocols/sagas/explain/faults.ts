import { processOf, type World } from '../../../engine/kernel/world';
import type { Wait } from '../../shared/faults/wait';
import type { Faults } from '../../shared/faults/with-faults';
import { dueCalls, orderService, type Shop, services } from '../model/state';
import { diskOf, obstacleTo, stateOf } from './situation';

export const faults: Faults<Shop> = { waitIn, explains: ['retried'] };

function waitIn(world: World<Shop>): Wait | null {
  const caller = processOf(world, orderService);
  if (caller?.status !== 'up') {
    const who = services.filter((id) => processOf(world, id)?.status === 'up' && diskOf(world, id).frozen > 0);
    return { who, awaited: [orderService], missing: 1, wants: 'outcome' };
  }
  const awaited = [...new Set(dueCalls(caller.disk.stable, world.setup.config).map(({ to }) => to))];
  // A pending order ends with its timeout.
  if (stateOf(caller) === 'pending' || awaited.some((id) => obstacleTo(world, id) === null)) return null;
  return { who: [orderService], awaited, missing: awaited.length, wants: 'answer' };
}
