import { booted } from '../../../engine/contract/answers';
import { diceOf } from '../../../engine/kernel/dice';
import { rewind } from '../../../engine/kernel/run';
import { toArray } from '../../../engine/kernel/vector';

/** A run, cut at random steps. */
export function momentsOf(trace, count: number) {
  const dice = diceOf(trace.setup.seed, 'moments');
  return Array.from({ length: count }, () => booted(rewind(trace, dice.number(0, trace.steps.length - 1))));
}

/** The effects of the steps that `shown` adds to `past`. */
export const effectsAfter = (past, shown) => toArray(shown.steps, past.steps.length).flatMap(({ effects }) => effects);

export const subsetsOf = <T>(items: readonly T[]): readonly (readonly T[])[] =>
  items.reduce<readonly T[][]>((sets, item) => sets.flatMap((set) => [set, [...set, item]]), [[]]);

export const majoritiesOf = <T>(items: readonly T[]): readonly (readonly T[])[] =>
  subsetsOf(items).filter((set) => 2 * set.length > items.length);
