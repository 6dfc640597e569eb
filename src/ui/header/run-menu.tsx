import { type JSX, type ReactNode, use, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useWords } from '../../engine/i18n/use-words';
import { currentState } from '../../state/page/current-run';
import { usePageStore } from '../../state/page/use-page';
import { usePlayer } from '../../state/player/use-player';
import { Button } from '../controls/button';
import { Menu } from '../controls/menu';
import { missingNotice } from '../hooks/failed-downloads';
import { useStoryMeasures } from '../layout/use-story';
import { ProtocolTabs } from './protocol-tabs';
import { type OfferedRun, RunLibraryContext, useOpenTab } from './run-library';
import { useIsNarrow } from './use-is-narrow';
import './run-menu.css';

interface RunMenuProps {
  /** The whole title, which the button may cut. */
  readonly title: string;
  readonly children: ReactNode;
}

/** The title of the run, which opens a menu of other runs. */
export function RunMenu({ title, children }: RunMenuProps): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const { list } = use(RunLibraryContext);
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  const [runs, setRuns] = useState<readonly OfferedRun[]>([]);
  // The browser closes a menu before the click on its button arrives.
  const wasOpen = useRef(false);
  const show = (button: HTMLElement): void => {
    setAnchor(button);
    list(page.getState().language).then(setRuns, () => currentState(page).tell(missingNotice));
  };
  const close = (): void => {
    // A dialog returns the focus to what had it, and the entry is gone by then.
    flushSync(() => setAnchor(null));
    anchor?.focus();
  };
  return (
    <>
      <Button
        className="run-title"
        title={title}
        aria-haspopup="dialog"
        aria-expanded={anchor !== null}
        data-testid="open-runs"
        onPointerDown={() => {
          wasOpen.current = anchor !== null;
        }}
        onClick={({ currentTarget, detail }) => (wasOpen.current && detail > 0 ? setAnchor(null) : show(currentTarget))}
      >
        {children}
      </Button>
      {anchor !== null && (
        <Menu name={t('story.runs.choose')} anchor={anchor} close={() => setAnchor(null)} coversRun>
          <Entries runs={runs} close={close} />
        </Menu>
      )}
    </>
  );
}

function Entries({ runs, close }: { readonly runs: readonly OfferedRun[]; close(): void }): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const { open } = use(RunLibraryContext);
  const tab = useOpenTab();
  const shownId = usePlayer(({ scenario }) => scenario.id);
  const isNarrow = useIsNarrow();
  const hasTabs = useStoryMeasures().kind === 'phone' || isNarrow;
  const variants = (tab ? [tab.healthyRun, ...tab.variants] : []).flatMap((id) => runs.filter((run) => run.id === id));
  const questions = runs
    .filter((run) => run.entrance > 0 && !variants.includes(run))
    .sort((a, b) => a.entrance - b.entrance);
  const entry = (id: string, [label, remark]: readonly string[], act: () => void): JSX.Element => (
    <button
      key={id}
      type="button"
      aria-current={id === shownId || undefined}
      data-testid={`choose-${id}`}
      onClick={() => {
        close();
        act();
      }}
    >
      {label} {remark && <small>{remark}</small>}
    </button>
  );
  return (
    <section className="run-menu">
      {hasTabs && <ProtocolTabs className="run-menu-row" onOpened={close} />}
      {variants.length > 1 && <h2>{t('story.runs.variants')}</h2>}
      {variants.map(({ id, title, protocol, variant }) =>
        entry(id, variants.length > 1 ? [protocol, variant] : [title, protocol], () =>
          open(page, { kind: 'variant', id }),
        ),
      )}
      {questions.length > 0 && <h2>{t('story.runs.questions')}</h2>}
      {questions.map(({ id, title, protocol }) =>
        entry(id, [title, protocol], () => open(page, { kind: 'question', id })),
      )}
      {/* When the list arrives, the focus must not stay at its end. */}
      <div key={runs.length} className="run-menu-row">
        {entry('every-run', [t('story.runs.all')], () => page.getState().navigate({ screen: 'runs' }))}
        {entry('own-runs', [t('story.runs.own')], () => page.getState().openDialog('picker', { list: 'own' }))}
      </div>
    </section>
  );
}
