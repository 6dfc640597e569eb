import type { Sentence } from '../../../engine/kernel/sentence';
import { nameIn, processOf, type World } from '../../../engine/kernel/world';
import type { Wait } from '../../shared/faults/wait';
import type { Faults } from '../../shared/faults/with-faults';
import { dueCalls, orderService, recordOf, type Shop, services, stock } from '../model/state';
import { diskOf, fact, obstacleTo, say, stateOf } from './situation';
import { timeouts } from './timeouts';

export const faults: Faults<Shop> = { waitIn, timeouts, explains: ['retried'] };

function waitIn(world: World<Shop>): Wait | null {
  const caller = processOf(world, orderService);
  if (caller?.status !== 'up') return waitForCaller(world);
  const awaited = [...new Set(dueCalls(caller.disk.stable, world.setup.config).map(({ to }) => to))];
  // A pending order ends with its timeout.
  if (stateOf(caller) === 'pending' || awaited.some((id) => obstacleTo(world, id) === null)) return null;
  return {
    who: [orderService],
    awaited,
    missing: awaited.length,
    wants: 'answer',
    because: stillHeld(world, 'story.held'),
  };
}

/** A service waits only with a frozen amount. Otherwise it is the order that waits. */
function waitForCaller(world: World<Shop>): Wait {
  const who = services.filter((id) => processOf(world, id)?.status === 'up' && diskOf(world, id).frozen > 0);
  const wait: Wait = { who, awaited: [orderService], missing: 1, wants: 'outcome' };
  const orders = diskOf(world, orderService).calls.map(({ call }) => call.order);
  const order = orders.find((each) => !isComplete(world, each)) ?? orders[0];
  if (who.length > 0 || order === undefined) return wait;
  const values = { order, name: nameIn(world, orderService) };
  const id = isComplete(world, order) ? 'story.inOutbox' : 'story.waits';
  const sentences = {
    says: say(id, values),
    because: fact(`${id}.because`, values),
    reason: say(`${id}.reason`, values),
  };
  return { ...wait, who: services, sentences, because: stillHeld(world, 'story.held.stopped') };
}

/** What the services have deducted or frozen for the orders that wait. With an outbox, nothing of that will be given back. */
function stillHeld(world: World<Shop>, id: string): Sentence | undefined {
  const { pattern } = world.setup.config;
  const { calls } = diskOf(world, orderService);
  const state = pattern === 'tcc' ? 'tried' : 'applied';
  const [first, second] = services.filter((service) =>
    calls.some(({ call }) => recordOf(diskOf(world, service), call.order)?.state === state),
  );
  if (first === undefined || pattern === 'outbox') return undefined;
  const held = second !== undefined ? 'both' : first === stock ? 'stock' : 'money';
  return say(id, { name: nameIn(world, orderService), held, isFrozen: pattern === 'tcc' });
}

/** With an outbox, the order has committed first. So nothing is left to decide once every service has done its part. */
const isComplete = (world: World<Shop>, order: number): boolean =>
  world.setup.config.pattern === 'outbox' &&
  services.every((id) => recordOf(diskOf(world, id), order)?.state === 'applied');
