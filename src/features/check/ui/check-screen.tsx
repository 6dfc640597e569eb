import type { ComponentProps, JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { checkDialogs, checkRoute } from '../../../state/page/checking';
import type { Route } from '../../../state/page/route';
import { presenting } from '../../../state/page/talk/presenting';
import { useNavigate } from '../../../state/page/use-page';
import { SectionTabs } from '../../../ui/header/section-tabs';
import { Cover } from '../../../ui/modal/cover';
import { useKeptProtocol } from './chosen-protocol';

const tabs = {
  cluster: checkRoute(checkDialogs.cluster),
  rules: checkRoute(checkDialogs.rules),
  write: { screen: 'rule', id: '' },
  reach: checkRoute(checkDialogs.reach),
  decided: checkRoute(checkDialogs.decided),
  history: { screen: 'history', text: null },
  logs: { screen: 'logs' },
} as const satisfies Record<string, Route>;
export type CheckTab = keyof typeof tabs;

interface CheckScreenProps extends Omit<ComponentProps<typeof Cover>, 'choices' | 'first'> {
  readonly tab: CheckTab;
  /** Called after the page has gone to a tab. */
  readonly onShow?: (tab: CheckTab) => void;
}

/** The frame of every screen under Check. */
export function CheckScreen({ tab: current, onShow, tools = [], ...cover }: CheckScreenProps): JSX.Element {
  const t = useWords();
  const navigate = useNavigate();
  useKeptProtocol();
  const open = (tab: CheckTab): void => {
    // The address would lose the typed history.
    if (tab === 'history' && tab === current) return;
    navigate(tabs[tab]);
    onShow?.(tab);
  };
  const shown = (Object.keys(tabs) as CheckTab[]).map((tab) => ({
    id: `check-tab-${tab}`,
    label: t(`check.tab.${tab}`),
    isCurrent: tab === current,
    open: () => open(tab),
  }));
  const present = { id: 'present', label: t('story.present'), act: () => presenting.begin(Date.now()) };
  return <Cover {...cover} first="h1" choices={<SectionTabs tabs={shown} />} tools={[...tools, present]} />;
}
