import type { Handling, Outcome, Value } from '../../engine/contract/algorithm';
import type { ActionRun } from '../../engine/kernel/chart-moves';
import type { Effect, Facts, ProtocolTypes, RuleId } from '../../engine/kernel/protocol';
import { factsOf, none } from './algorithm';

// The values that lines of an algorithm show, from the facts of rules and the contexts of charts.

export const contextBefore = <C>({ before }: { readonly before: { readonly context: C } }): C => before.context;
export const contextAfter = <C>({ after }: { readonly after: { readonly context: C } }): C => after.context;

type Charted = ProtocolTypes & { readonly state: { readonly context: unknown } };

/** The first of these actions that has run, with the context around it. */
export const runOf = <P extends Charted>(step: Handling<P>, ...names: readonly string[]) =>
  step
    .moves()
    .flatMap(({ actions }) => actions)
    .find(({ name }) => names.includes(name)) as ActionRun<P['state']['context'], Effect<P>> | undefined;

export const isOn = <P extends ProtocolTypes>({ setup }: Handling<P>, rule: RuleId): boolean =>
  !setup.rulesOff.includes(rule);

export const factText = (fact: Facts[string] | undefined): Value => [fact ?? []].flat().join(', ') || none;

/** The processes in a fact that lists some. */
export const idsIn = (fact: unknown): readonly number[] => (Array.isArray(fact) ? fact : []);

/** How often each word occurs: "2×x 1×y". */
export const tallyText = (words: readonly string[]): Value =>
  [...new Set(words)].map((word) => `${words.filter((each) => each === word).length}×${word}`).join(' ') || none;

/** A line that runs if a rule decides. It shows one fact of that rule. */
export function byRule<P extends ProtocolTypes>(step: Handling<P>, rule: RuleId, fact: string): Outcome | false {
  const facts = factsOf(step, rule);
  return facts !== undefined && { value: factText(facts[fact]) };
}

/** A line whose message leaves in a later step. */
export const awaitsDisk: Outcome = { value: { id: 'algorithm.awaitsDisk', values: {} } };
