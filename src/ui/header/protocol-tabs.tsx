import { type JSX, use, useState } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import type { ProtocolTab } from '../../engine/runs/protocol-tab';
import { usePage, usePageStore } from '../../state/page/use-page';
import { RunLibraryContext, useOpenTab } from '../hooks/run-library';

interface ProtocolTabsProps {
  readonly className: string;
  onOpened?(): void;
}

/** These are not `Tabs`, because after a click the arrow keys, Home and End must move through the run. */
export function ProtocolTabs({ className, onOpened }: ProtocolTabsProps): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const { tabs, open } = use(RunLibraryContext);
  const current = useOpenTab();
  const isInPlay = usePage(({ where }) => where.route.screen === 'play');
  const [loading, setLoading] = useState<ProtocolTab | null>(null);
  const choose = async (tab: ProtocolTab): Promise<void> => {
    setLoading(tab);
    await open(page, { kind: 'tab', tab });
    setLoading((last) => (last === tab ? null : last));
    onOpened?.();
  };
  return (
    <nav className={className} aria-label={t('story.protocols')}>
      {tabs.map((tab) => (
        <button
          key={tab.name}
          type="button"
          aria-current={(isInPlay && tab === current) || undefined}
          aria-busy={tab === loading}
          data-testid={`protocol-${tab.protocols[0]}`}
          onClick={() => void choose(tab)}
        >
          {tab.name}
        </button>
      ))}
    </nav>
  );
}
