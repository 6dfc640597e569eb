import type { Dice } from '../../../../engine/kernel/dice';
import type { Setup } from '../../../../engine/kernel/world';
import { threePhaseDialect, twoPhaseDialect } from '../../explain/dialect/dialect';
import type { AtomicCommit, Variant } from '../../model/state';
import { threePhaseVariants, twoPhaseVariants } from '../../model/variants';

type Fields = Readonly<Record<string, unknown>>;

/** The setup of a variant. `fields` and `config` are front matter. */
export function setupOf(variant: Variant, fields: Fields = {}, config: Fields = {}): Setup<AtomicCommit> {
  const dialect = twoPhaseVariants.some((name) => name === variant) ? twoPhaseDialect : threePhaseDialect;
  const read = dialect.readSetup({ ...fields, config: { variant, ...config } });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

export const allVariants: readonly Variant[] = [...twoPhaseVariants, ...threePhaseVariants];

export function drawSetup(
  dice: Dice,
  seed: number,
  variant: Variant,
  rulesOff: readonly string[],
): Setup<AtomicCommit> {
  const fields = { seed, participants: dice.pick([1, 2, 2, 3, 3, 3, 4, 5]), accounts: dice.pick([100, 15]) };
  const config = {
    cooperation: dice.pick(['on', 'off']),
    recovery: dice.pick(['timer', 'ask']),
    heuristic: dice.pick(['commit', 'abort']),
  };
  return { ...setupOf(variant, fields, config), rulesOff };
}
