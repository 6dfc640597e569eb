import type { WhatIf } from '../../../engine/kernel/story';
import { hasCutLink, nameIn, type World } from '../../../engine/kernel/world';
import { orderService, type Shop } from '../model/state';
import { diskOf } from './situation';

/** What would end the wait of the order service. Null if its open calls can be answered. */
export function remedy(world: World<Shop>): WhatIf | null {
  const { calls } = diskOf(world, orderService);
  const missing = world.processes.find(({ id, status }) => status !== 'up' && calls.some(({ to }) => to === id));
  if (missing === undefined)
    return calls.length > 0 && hasCutLink(world)
      ? { asks: { id: 'story.ask.heals', values: {} }, commands: ['heal'] }
      : null;
  const name = nameIn(world, missing.id);
  const verb = missing.status === 'paused' ? 'resume' : 'start';
  return { asks: { id: 'story.ask.starts', values: { name } }, commands: [`${verb} ${name}`] };
}
