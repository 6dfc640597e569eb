import type { JSX, KeyboardEvent, ReactNode } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { indexAfterKey } from '../../../../ui/controls/roving';
import type { ProtocolPanel } from '../../../../ui/panels/panel';

interface TabListProps {
  readonly tabs: readonly Pick<ProtocolPanel, 'id' | 'labelId'>[];
  readonly chosen: string;
  readonly onChoose: (id: string) => void;
  readonly children: ReactNode;
}

/** Tabs as in the ARIA practices: one tab stop, and arrow keys choose a tab. */
export function TabList({ tabs, chosen, onChoose, children }: TabListProps): JSX.Element {
  const t = useWords();
  const onKeyDown = (event: KeyboardEvent): void => {
    const index = indexAfterKey(event, { index: tabs.findIndex((tab) => tab.id === chosen), count: tabs.length });
    const next = index === null ? undefined : tabs[index];
    if (index === null || next === undefined) return;
    // Elsewhere on the page, arrow keys step through the run.
    event.preventDefault();
    event.stopPropagation();
    onChoose(next.id);
    event.currentTarget.querySelectorAll('button')[index]?.focus();
  };
  return (
    <>
      <div className="tab-list" role="tablist" aria-label={t('inspector.tabs')} onKeyDown={onKeyDown}>
        {tabs.map((tab) => (
          <button
            key={tab.id}
            id={`inspector-tab-${tab.id}`}
            type="button"
            role="tab"
            aria-selected={tab.id === chosen}
            aria-controls="inspector-panel"
            tabIndex={tab.id === chosen ? 0 : -1}
            onClick={() => onChoose(tab.id)}
          >
            {t(tab.labelId)}
          </button>
        ))}
      </div>
      <div
        className="tab-panel"
        id="inspector-panel"
        role="tabpanel"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by key
        tabIndex={0}
        aria-labelledby={`inspector-tab-${chosen}`}
      >
        {children}
      </div>
    </>
  );
}
