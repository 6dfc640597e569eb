import type { Cause } from '../../../../engine/contract/cause';
import type { Past } from '../../../../engine/contract/story';
import type { Facts } from '../../../../engine/kernel/protocol';
import { nameIn } from '../../../../engine/kernel/world';
import type { MultiContext, MultiPaxos } from '../../model/multi/state';
import { say } from '../story/parts';
import { reportedCause } from '../story/value-causes';

/** Who has reported the value with which a new leader must finish a slot. */
export function slotCause(past: Past<MultiPaxos>, { self, lead }: MultiContext, found: Facts): Cause | undefined {
  const [slot, value] = [Number(found.slot), String(found.value)];
  const promise = lead?.promises.find(({ votes }) =>
    votes.some((vote) => vote?.value === value && vote.ballot === found.ballot),
  );
  return promise && reportedCause(self, { value, from: nameIn(past, promise.from) }, say('cause.slot', { slot }));
}
