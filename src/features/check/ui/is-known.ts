import { checkDialogs, goalDialog } from '../../../engine/findings/check-dialogs';
import { ruleRows } from '../../../engine/findings/rule-rows';
import type { RouteTo } from '../../../state/page/route';
import type { Checker } from './checker-ports';

/** An address can name any view, any protocol and any rule. */
export function isKnown({ id, inquiry }: RouteTo<'check'>, { models, registry: { entries } }: Checker): boolean {
  if (inquiry === null)
    return [
      ...Object.values(checkDialogs),
      ...models.flatMap(({ goals }) => goals.map((goal) => goalDialog(goal.id))),
      ...ruleRows(models).map((row) => row.id),
    ].includes(id);
  const { protocol, own, rule } = inquiry;
  const rules = entries.find((each) => each.protocol.id === protocol)?.protocol.rules ?? [];
  return own !== null || rule === null || rules.some((each) => each.id === rule && each.isSwitch);
}
