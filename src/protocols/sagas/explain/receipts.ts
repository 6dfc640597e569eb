import type { Fate, Receipts } from '../../../engine/contract/receipt';
import type { Past } from '../../../engine/contract/story';
import { at, toArray } from '../../../engine/kernel/vector';
import { type ClientRequest, isRunning, processOf } from '../../../engine/kernel/world';
import { comingMessages } from '../../shared/receipts/coming-messages';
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
  if (isErased) return fateOfErasedOrder(past, asked, written.orders.length);
  // After a wipe the numbers start again, so a record of a service can belong to either of two orders.
  return wipedSince(past, -1).includes(target) ? null : fateOfOrder(past, written.orders.length);
}

/** The order service has lost the order, and the other services keep what they have done for it. */
function fateOfErasedOrder(past: Past<Shop>, { step, outcome }: ClientRequest<Shop>, order: number): Fate | null {
  const all = toArray(past.milestones).filter((each) => each.step >= step && each.facts.order === order);
  // A later order can get the same number.
  const wipe = toArray(past.interventions).find(
    (each) => each.step > step && each.act.type === 'wipe' && each.act.process === orderService,
  );
  const next = all.find((each) => each.process === orderService && each.step > Number(wipe?.step));
  const own = all.filter((each) => each.step < (next?.step ?? past.steps.length));
  // A service that the order has not reached has lost nothing.
  const parts = services.flatMap((id) => {
    const change = own.findLast(({ process, milestone }) => process === id && changes.includes(milestone));
    return change !== undefined && takings.includes(change.milestone) ? change : [];
  });
  const erased = parts.flatMap(({ process, step }) => (wipedSince(past, step).includes(process) ? process : []));
  if (erased.length < parts.length)
    return partlyGone(past, [orderService, ...erased], past.head.world.processes.length);
  const canArrive =
    next === undefined && comingMessages(past.head.world).some((each) => each.order === order && 'amount' in each);
  return outcome?.type === 'answered' && !canArrive ? { type: 'dropped' } : null;
}

const takings: readonly string[] = ['applied', 'tried', 'confirmed'];
const changes: readonly string[] = [...takings, 'compensated', 'released'];

function fateOfOrder(past: Past<Shop>, order: number): Fate | null {
  const { world } = past.head;
  if (isMiscounted(past, order)) return { type: 'inconsistent' };
  const { orders, calls } = diskOf(world, orderService);
  const status = at(orders, order - 1)?.status;
  const states = services.map((id) => recordOf(diskOf(world, id), order)?.state);
  const lacking = services.filter((_, i) => states[i] !== 'applied' && states[i] !== 'confirmed');
  const hasChanges = lacking.length < services.length || states.includes('tried');
  if (status === 'cancelled') {
    const how = isCompensated(past, order) ? 'compensated' : 'cancelled';
    return hasChanges ? { type: 'inconsistent' } : { type: 'dropped', how };
  }
  if (status === 'pending' || status === 'cancelling') return hasChanges ? { type: 'halfDone' } : null;
  if (lacking.length === 0) return { type: 'tookEffect' };
  const caller = processOf(world, orderService);
  const unsaved = isRunning(caller) ? [...caller.state.context.database.calls, ...caller.state.context.unwritten] : [];
  const isOwed = [...calls, ...unsaved].some(({ call }) => call.order === order);
  return isOwed ? { type: 'halfDone' } : partlyGone(past, lacking, world.processes.length);
}

const isCompensated = ({ milestones }: Past<Shop>, order: number): boolean =>
  toArray(milestones).some(({ milestone, facts }) => milestone === 'compensated' && facts.order === order);

/** Whether a call of this order was the first to make the amounts of a service wrong, for example by counting twice. */
function isMiscounted({ violations, steps }: Past<Shop>, order: number): boolean {
  const first = toArray(violations).find(({ invariant }) => invariant === 'counted-once');
  const effects = (first && at(steps, first.step)?.effects) ?? [];
  return effects.some((effect) => effect.type === 'reach' && effect.facts.order === order);
}
