import type { Model, Plan } from '../../engine/contract/model';
import { assert } from '../../engine/kernel/assert';
import type { ProtocolTypes, RuleId } from '../../engine/kernel/protocol';

/** The search that shows what a safety rule is for, by the id of that rule. It looks for any broken invariant. */
export function trial<P extends ProtocolTypes>({ trials }: Model<P>, rule: RuleId): Readonly<Record<RuleId, Plan<P>>> {
  const plan = trials[rule];
  assert(plan !== undefined && !('whyNot' in plan), 'an exam names only rules with a trial');
  return { [rule]: { ...plan, goal: null } };
}
