import { type JSX, type ReactNode, use, useState } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import type { OfferedRun, ProtocolTab } from '../../engine/runs/protocol-tab';
import { usePageStore } from '../../state/page/use-page';
import { usePlayer } from '../../state/player/use-player';
import { RunLibraryContext, useOpenTab, useTabRuns } from '../hooks/run-library';
import { ClusterFields } from './cluster-fields';
import './run-list.css';

interface RunListProps {
  /** The header has no room for a button of its own. */
  readonly hasCluster: boolean;
  close(): void;
}

/** The runs of the open protocol: its best few, and then the others by subject. */
export function RunList({ hasCluster, close }: RunListProps): JSX.Element {
  const t = useWords();
  const { navigate, openDialog } = usePageStore().getState();
  const tab = useOpenTab();
  return (
    <>
      {hasCluster && (
        <Disclosure title={t('story.header.cluster')} testId="open-cluster">
          <ClusterFields close={close} />
        </Disclosure>
      )}
      {tab && <ShippedRuns tab={tab} close={close} />}
      {/* biome-ignore lint/a11y: the clicks of the buttons arrive here, also those by key */}
      <div className="menu-row" onClick={close}>
        <button type="button" data-testid="choose-every-run" onClick={() => navigate({ screen: 'runs' })}>
          {t('story.runs.all')}
        </button>
        <button type="button" data-testid="choose-own-runs" onClick={() => openDialog('picker', { list: 'own' })}>
          {t('story.runs.own')}
        </button>
      </div>
    </>
  );
}

function ShippedRuns({ tab, close }: { readonly tab: ProtocolTab; close(): void }): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const { open } = use(RunLibraryContext);
  const shownId = usePlayer(({ scenario }) => scenario.id);
  const { best, subjects, variants } = useTabRuns(tab);
  const entry = ({ id, title, remark }: OfferedRun): JSX.Element => (
    <button
      key={id}
      type="button"
      className="run-entry"
      aria-current={id === shownId || undefined}
      // Cluster has the variants too.
      data-testid={`${variants.some((each) => each.id === id) ? 'run' : 'choose'}-${id}`}
      onClick={() => {
        close();
        void open(page, { kind: id === tab.healthyRun ? 'healthy' : 'question', id });
      }}
    >
      {title} {remark && <small>{remark}</small>}
    </button>
  );
  return (
    <>
      <h2>{t('story.runs.best')}</h2>
      {best.map(entry)}
      {subjects.length > 0 && <h2>{t('story.runs.subjects')}</h2>}
      {subjects.map(({ title, runs }) => (
        <Disclosure key={title} title={title} count={runs.length} startsOpen={runs.some(({ id }) => id === shownId)}>
          {runs.map(entry)}
        </Disclosure>
      ))}
    </>
  );
}

interface DisclosureProps {
  readonly title: string;
  readonly count?: number;
  readonly startsOpen?: boolean;
  readonly testId?: string;
  readonly children: ReactNode;
}

/** It is not a `details`, because the arrow keys of a menu would stop at the hidden entries. */
function Disclosure({ title, count, startsOpen = false, testId, children }: DisclosureProps): JSX.Element {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <div className="menu-group">
      <button
        type="button"
        className="has-arrow"
        aria-expanded={isOpen}
        data-testid={testId}
        onClick={() => setOpen(!isOpen)}
      >
        {title} <small>{count}</small>
      </button>
      {isOpen && children}
    </div>
  );
}
