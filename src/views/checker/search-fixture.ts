import { check } from '../../checker/check';
import { finished } from '../../checker/search';
import { entries } from '../../cli/entries';
import { assert } from '../../kernel/assert';
import type { Inquiry } from '../../player/checking';
import { packages } from '../../protocols/packages';
import { planned, subjectOf } from './plan';

export const models = (await Promise.all(packages.map(({ explain }) => explain()))).flatMap(
  (each) => each.models ?? [],
);

/** The search for the counterexample of a rule, or for the answer to another inquiry. */
export function searched(protocol: string, rule: string | null, more: Partial<Inquiry> = {}) {
  const subject = subjectOf({ registry: { entries, scenarios: [] }, models }, protocol);
  const plan = subject && planned(subject, { protocol, own: null, goal: null, rule, ...more });
  assert(plan?.question != null, 'the inquiry has a question');
  return [plan, finished(check(plan.model, plan.question, { states: 1e6, bytes: 1e9, walks: 0 }))] as const;
}
