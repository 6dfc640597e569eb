import type { Result } from '../../../engine/contract/result';
import type { Claim, Past } from '../../../engine/contract/story';
import type { Sentence } from '../../../engine/kernel/sentence';
import { last, toArray } from '../../../engine/kernel/vector';
import type { Reached } from '../../../engine/kernel/world';
import { unusual } from '../../shared/key-sentences';
import { account, orderService, recordOf, type Shop, services, stock } from '../model/state';
import { diskOf, fact, say } from './situation';

/** How the order of the newest request has ended. Null while a call is open. */
export function result(past: Past<Shop>, lastClaim: Claim): Result | null {
  const { world } = past.head;
  const asked = last(world.requests);
  if (asked?.request.type !== 'order') return null;
  const milestones = toArray(past.milestones).filter(({ step }) => step >= asked.step);
  const id = milestones.find(({ milestone }) => milestone === 'begun' || milestone === 'placed')?.facts.order;
  const { orders, calls } = diskOf(world, orderService);
  const order = last(orders);
  if (order === undefined || order.id !== id || calls.length > 0) return null;
  const says = say('story.outcome', { order: order.id, status: order.status });
  // A call that comes late or twice is the point of its run.
  const oddCall = ['empty', 'late', 'repeated'].includes(lastClaim.kind) ? lastClaim.says : null;
  if (order.status === 'cancelled')
    return { says, because: oddCall ?? whyCancelled(milestones, asked.outcome?.type !== 'lost'), includesFate: true };
  const isDone = services.every((each) =>
    ['applied', 'confirmed'].includes(recordOf(diskOf(world, each), order.id)?.state ?? ''),
  );
  const usual = say(order.status === 'placed' ? 'story.result.delivered' : 'story.why.completed');
  return isDone ? { says, because: oddCall ?? usual, includesFate: true } : null;
}

/** If the client has got no answer, the line must have room to say that too. */
function whyCancelled(milestones: readonly Reached[], hasWholeLine: boolean): Sentence | null {
  const cause = milestones.find(({ milestone }) => milestone === 'cancelling')?.facts.cause;
  const by = (...names: readonly string[]) =>
    milestones.filter(({ milestone }) => names.includes(milestone)).map(({ process }) => process);
  const [refuser] = by('refused');
  const reason =
    cause === undefined || cause === 'refusal'
      ? refuser === undefined
        ? null
        : refuser === account
          ? 'account'
          : 'stock'
      : cause;
  if (hasWholeLine && reason === 'account' && by('compensated').includes(stock)) return say('story.result.compensated');
  const undone = by('compensated', 'released');
  const returned = undone.includes(stock)
    ? undone.includes(account)
      ? 'both'
      : 'stock'
    : undone.includes(account)
      ? 'money'
      : 'nothing';
  if (reason === null) return null;
  const why = fact('story.result.cancelled', { reason, returned });
  // A tab whose first order times out must end on that, and not on an invitation.
  return reason === 'timeout' ? unusual(why) : why;
}
