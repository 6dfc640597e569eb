import type { CrashPhase, CrashPoint, CrashTable, MemberState, Progress } from '../../../engine/contract/crash-point';
import { last } from '../../../engine/kernel/vector';
import { isRunning, type Process, processOf, type World } from '../../../engine/kernel/world';
import { carries, reached } from '../../shared/crash-points/progress';
import {
  account,
  orderService,
  type Pattern,
  recordOf,
  type Shop,
  type StepRecord,
  services,
  stock,
} from '../model/state';
import { diskOf, say } from './situation';

const steps: CrashPhase = { name: say('story.phase.steps'), isDecided: false };
const trying: CrashPhase = { name: say('story.phase.trying'), isDecided: false };
const confirming: CrashPhase = { name: say('story.phase.confirming'), isDecided: true };
const placed: CrashPhase = { name: say('story.phase.placed'), isDecided: true };

const points: Readonly<Record<Pattern, readonly CrashPoint<Shop>[]>> = {
  saga: [
    {
      id: 'stock-taken',
      name: say('story.point.stockTaken'),
      headline: say('story.point.stockTaken.headline'),
      phase: steps,
      fault: 'crash',
      when: (now) => reached(now, 'applied').includes(stock),
      isStar: true,
    },
    {
      id: 'paid',
      name: say('story.point.paid'),
      headline: say('story.point.paid.headline'),
      phase: steps,
      fault: 'crash',
      when: (now) => reached(now, 'applied').includes(account),
    },
  ],
  tcc: [
    {
      id: 'both-frozen',
      name: say('story.point.bothFrozen'),
      headline: say('story.point.bothFrozen.headline'),
      phase: trying,
      fault: 'crash',
      when: (now) => reached(now, 'tried').length === services.length && reached(now, 'cancelling').length === 0,
      isStar: true,
    },
    {
      id: 'one-confirmed',
      name: say('story.point.oneConfirmed'),
      headline: say('story.point.oneConfirmed.headline'),
      phase: confirming,
      fault: 'die',
      when: (now) => reached(now, 'confirmed').length === 1,
      delays: (packet) => carries(packet, 'Confirm') && packet.to === account,
    },
  ],
  outbox: [
    {
      id: 'saved',
      name: say('story.point.saved'),
      headline: say('story.point.saved.headline'),
      phase: placed,
      fault: 'die',
      when: (now) => reached(now, 'placed').length + reached(now, 'placedAlone').length > 0,
      isStar: true,
    },
    {
      id: 'delivered',
      name: say('story.point.delivered'),
      headline: say('story.point.delivered.headline'),
      phase: placed,
      fault: 'crash',
      when: (now) => reached(now, 'applied').length === services.length,
    },
  ],
};

/** Whether the newest order has ended because the account could not pay, and the shop can take another one. */
function hasCompensated(world: World<Shop>): boolean {
  const order = last(diskOf(world, orderService).orders);
  return (
    order?.status === 'cancelled' &&
    recordOf(diskOf(world, account), order.id)?.state === 'refused' &&
    diskOf(world, stock).free > 0 &&
    world.processes.every(({ status }) => status === 'up')
  );
}

export const crashTableOf = (pattern: Pattern): CrashTable<Shop> => ({
  request: 'order',
  points: points[pattern],
  ...(pattern === 'saga' && {
    question: { asks: say('story.ask.diesHalfway'), point: 'stock-taken', isDue: hasCompensated },
  }),
  stateOf,
});

const states: Readonly<Record<StepRecord['state'], MemberState>> = {
  applied: 'committed',
  confirmed: 'committed',
  tried: 'saved',
  cancelled: 'aborted',
  refused: 'aborted',
};

function stateOf({ id, disk }: Process<Shop>, { first }: Progress<Shop>): MemberState | null {
  const shop = processOf(first, orderService);
  if (id === orderService || !isRunning(shop)) return null;
  const record = recordOf(disk.stable, shop.state.context.database.orders.length);
  return record === undefined ? 'none' : states[record.state];
}
