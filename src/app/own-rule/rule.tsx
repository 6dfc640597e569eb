import type { ComponentType } from 'react';
import { RuleScreen } from '../../features/own-rule/ui/rule-screen';
import { packages } from '../../protocols/packages';
import type { PageStore } from '../../state/page/contract';
import type { RouteTo } from '../../state/page/route';
import { browserClock } from '../../ui/hooks/browser-clock';
import { loadProtocols, partLoader } from '../registry';

export async function ruleOver(page: PageStore): Promise<ComponentType<RouteTo<'rule'>>> {
  const [registry, ...loaded] = await Promise.all([
    loadProtocols(page),
    ...packages.flatMap(({ protocols }) => protocols.map((id) => partLoader.load('exams', id))),
  ]);
  const exams = loaded.flatMap((each) => each?.exams ?? []);
  const { entries } = registry;
  const tasks = entries.flatMap((entry) => {
    const exam = exams.find(({ model }) => model.protocol.id === entry.protocol.id);
    return exam?.rules.map((rule) => ({ entry, exam, rule })) ?? [];
  });
  const workshop = { registry, clock: browserClock(window) };
  return ({ id }) => <RuleScreen name={id} tasks={tasks} workshop={workshop} />;
}
