import type { Cause } from '../../../engine/contract/cause';
import { processOf, type Reached, type World } from '../../../engine/kernel/world';
import type { Milestone, Shop } from '../model/state';
import { say } from './situation';

/** Whether a milestone adds the amount of its call to what is available, or subtracts it. */
const signs: Readonly<Record<string, number>> = {
  applied: -1,
  tried: -1,
  compensated: 1,
  released: 1,
  empty: 0,
  late: 0,
  repeated: 0,
} satisfies Partial<Record<Milestone, number>>;

/** What a call has done to the stock or the money, or why there was too little. */
export function amountCause(
  world: World<Shop>,
  { milestone, process, facts }: Pick<Reached, 'milestone' | 'process' | 'facts'>,
): Cause | undefined {
  const [free, amount, sign] = [Number(facts.free), Number(facts.amount), signs[milestone]];
  const name = { shows: say(processOf(world, process)?.kind === 'stock' ? 'story.cause.stock' : 'story.cause.money') };
  if (milestone === 'refused') {
    const had = { shows: String(free), label: say('story.cause.had') };
    return { process, parts: [name, had, { shows: '<' }, { shows: String(amount), label: say('story.cause.needed') }] };
  }
  if (sign === undefined) return undefined;
  return {
    process,
    parts: [name, { shows: String(free - sign * amount), isFaint: true }, { shows: '→' }, { shows: String(free) }],
    note: say(`story.cause.${milestone}`, { amount }),
  };
}
