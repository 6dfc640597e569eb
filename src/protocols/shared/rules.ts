import type { Bug, Rule, RuleId } from '../../engine/kernel/protocol';

type Sources = Readonly<Record<string, string>>;

/** The rules of a protocol and their sources. The user can turn off the rules that safety depends on. */
export const rulesOf = (
  safety: Sources,
  decisions: Sources,
  bugs: Readonly<Record<string, readonly Bug[]>> = {},
): readonly Rule[] => [
  ...Object.entries(safety).map(([id, source]) => ({ id, source, isSwitch: true, bugs: bugs[id] ?? [] })),
  ...Object.entries(decisions).map(([id, source]) => ({ id, source, isSwitch: false })),
];

/** The rules that the user can turn off. */
export const switchesIn = (rules: readonly Rule[]): readonly RuleId[] =>
  rules.filter(({ isSwitch }) => isSwitch).map(({ id }) => id);
