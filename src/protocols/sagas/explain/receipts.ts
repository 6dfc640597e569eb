import type { Fate, Receipts } from '../../../engine/contract/receipt';
import type { Past } from '../../../engine/contract/story';
import { at, toArray } from '../../../engine/kernel/vector';
import { type ClientRequest, isRunning, processOf } from '../../../engine/kernel/world';
import { handlingOf, partlyGone, targetWhileWaiting, wipedSince } from '../../shared/receipts/request-history';
import { orderService, recordOf, type Shop, services } from '../model/state';
import { diskOf } from './situation';

export const receipts: Receipts<Shop> = {
  truth: (past, asked) =>
    asked.request.type === 'read' ? { fate: null, isRead: true } : { fate: fateOf(past, asked) },
};

function fateOf(past: Past<Shop>, asked: ClientRequest<Shop>): Fate | null {
  const { request, target, outcome, step } = asked;
  const written = handlingOf(past, asked)?.effects.find((effect) => effect.type === 'persist')?.stable;
  // If the crash comes before an order is on disk, the next order gets its number. So a later disk proves nothing.
  const saved = outcome?.type === 'answered' ? written : targetWhileWaiting(past, asked)?.disk.stable;
  if (!written || !saved || saved.orders.length < written.orders.length || saved.taken < written.taken)
    return outcome === null ? null : { type: 'dropped' };
  const isErased = wipedSince(past, step).includes(target);
  if (request.type === 'take') return { type: isErased ? 'dropped' : 'tookEffect' };
  if (isErased && outcome?.type === 'answered') return { type: 'dropped' };
  // After a wipe the numbers start again, so a record of a service can belong to either of two orders.
  return wipedSince(past, -1).includes(target) ? null : fateOfOrder(past, asked, written.orders.length);
}

function fateOfOrder(past: Past<Shop>, asked: ClientRequest<Shop>, order: number): Fate | null {
  const { world } = past.head;
  if (isMiscounted(past, order)) return { type: 'inconsistent' };
  const { orders, calls } = diskOf(world, orderService);
  const status = at(orders, order - 1)?.status;
  const states = services.map((id) => recordOf(diskOf(world, id), order)?.state);
  const spent = states.filter((state) => state === 'applied' || state === 'confirmed').length;
  const hasChanges = spent > 0 || states.includes('tried');
  if (status === 'cancelled') {
    const how = isCompensated(past, order) ? 'compensated' : 'cancelled';
    return hasChanges ? { type: 'inconsistent' } : { type: 'dropped', how };
  }
  if (status === 'pending' || status === 'cancelling') return hasChanges ? { type: 'halfDone' } : null;
  if (spent === services.length) return { type: 'tookEffect' };
  const caller = processOf(world, orderService);
  const unsaved = isRunning(caller) ? [...caller.state.context.database.calls, ...caller.state.context.unwritten] : [];
  return [...calls, ...unsaved].some(({ call }) => call.order === order) ? { type: 'halfDone' } : partlyGone(asked);
}

const isCompensated = ({ milestones }: Past<Shop>, order: number): boolean =>
  toArray(milestones).some(({ milestone, facts }) => milestone === 'compensated' && facts.order === order);

/** Whether a call of this order was the first to make the amounts of a service wrong, for example by counting twice. */
function isMiscounted({ violations, steps }: Past<Shop>, order: number): boolean {
  const first = toArray(violations).find(({ invariant }) => invariant === 'counted-once');
  const effects = (first && at(steps, first.step)?.effects) ?? [];
  return effects.some((effect) => effect.type === 'reach' && effect.facts.order === order);
}
