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
  const isRefused = milestone === 'refused';
  if (sign === undefined && !isRefused) return undefined;
  const name = say(processOf(world, process)?.kind === 'stock' ? 'story.cause.stock' : 'story.cause.money');
  const values = (sign === undefined ? [free, '<', amount] : [free - sign * amount, '→', free]).map(String);
  const note = isRefused ? say('story.cause.needed') : say(`story.cause.${milestone}`, { amount });
  return { process, lines: [[name, ...values, note], [name, ...values], values] };
}
