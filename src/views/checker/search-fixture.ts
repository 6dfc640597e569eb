import { check, type Finding } from '../../checker/check';
import { finished } from '../../checker/search';
import { entries } from '../../cli/entries';
import { assert } from '../../kernel/assert';
import type { Inquiry } from '../../player/checking';
import { packages } from '../../protocols/packages';
import { planned, subjectOf } from './plan';

export const models = (await Promise.all(packages.map(({ explain }) => explain()))).flatMap(
  (each) => each.models ?? [],
);

/** Many tests look at the same counterexample. */
const findings = new Map<string, Finding>();

/** The search for the counterexample of a rule, or for the answer to another inquiry. */
export function searched(protocol: string, rule: string | null, more: Partial<Inquiry> = {}) {
  const subject = subjectOf({ registry: { entries, scenarios: [] }, models }, protocol);
  const plan = subject && planned(subject, { protocol, own: null, goal: null, rule, ...more });
  assert(plan?.question != null, 'the inquiry has a question');
  const key = JSON.stringify(plan.question);
  const finding =
    findings.get(key) ?? finished(check(plan.model, plan.question, { states: 1e6, bytes: 1e9, walks: 0 }));
  findings.set(key, finding);
  return [plan, finding] as const;
}
