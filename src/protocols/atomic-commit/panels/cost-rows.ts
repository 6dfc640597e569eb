import type { Trace } from '../../../engine/kernel/trace';
import { slice } from '../../../engine/kernel/vector';
import type { Counters } from '../explain/counters';
import { amountOf, type Course, type ExpectedCosts, expectedCosts, writeFormula } from '../explain/expected-costs';
import type { AtomicCommit } from '../model/state';

/** A counter of the run next to the expected costs of one transaction. */
export interface CostRow {
  readonly name: keyof ExpectedCosts;
  readonly soFar: number;
  readonly expected: Readonly<Record<Course, { readonly formula: string; readonly amount: number }>>;
}

const names = ['messages', 'forced', 'executions', 'wasted'] as const;

export function costRows({ config }: Trace<AtomicCommit>['setup'], counters: Counters): readonly CostRow[] {
  const { variant, participants } = config;
  const expectedIn = (name: CostRow['name'], course: Course): CostRow['expected'][Course] => {
    const formula = expectedCosts(variant, course)[name];
    return { formula: writeFormula(formula), amount: amountOf(formula, participants.length) };
  };
  return names.map((name) => ({
    name,
    soFar: counters[name],
    expected: { allYes: expectedIn(name, 'allYes'), oneNo: expectedIn(name, 'oneNo') },
  }));
}

export function transactionsAt({ milestones }: Trace<AtomicCommit>, step: number): number {
  let begun = 0;
  for (const reached of slice(milestones)) {
    if (reached.step > step) break;
    if (reached.milestone === 'transactionStarted') begun++;
  }
  return begun;
}
