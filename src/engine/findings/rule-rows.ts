import type { Model } from '../contract/model';
import type { Bug, RuleId } from '../kernel/protocol';

/** A safety rule in the table of rules. */
export interface RuleRow {
  /** The dialog that shows its row, or its bug. */
  readonly id: `overview-check-row-${string}`;
  readonly protocol: string;
  readonly rule: RuleId;
  readonly bugs: readonly Bug[];
}

export const bugName = (bug: Bug): string => ('name' in bug ? bug.name : `${bug.tracker}-${bug.number}`);

export const ruleRows = (models: readonly Model[]): readonly RuleRow[] =>
  models.flatMap(({ protocol: { id: protocol, rules } }) =>
    rules
      .filter(({ isSwitch }) => isSwitch)
      .map((rule) => ({
        ...{ id: `overview-check-row-${protocol}-${rule.id}` as const, protocol, rule: rule.id },
        bugs: rule.bugs ?? [],
      })),
  );
