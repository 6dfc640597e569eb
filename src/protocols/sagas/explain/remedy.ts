import type { WhatIf } from '../../../engine/contract/story';
import { hasCutLink, type World } from '../../../engine/kernel/world';
import { ifHeals, ifReturns } from '../../shared/faults/wait';
import { orderService, type Shop } from '../model/state';
import { diskOf } from './situation';

/** What would end the wait of the order service. Null if its open calls can be answered. */
export function remedy(world: World<Shop>): WhatIf | null {
  const { calls } = diskOf(world, orderService);
  const missing = world.processes.find(({ id, status }) => status !== 'up' && calls.some(({ to }) => to === id));
  if (missing !== undefined) return ifReturns(world, [missing.id]);
  return calls.length > 0 && hasCutLink(world) ? ifHeals : null;
}
