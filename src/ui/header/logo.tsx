import { type JSX, use } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { usePageStore } from '../../state/page/use-page';
import { RunLibraryContext } from '../hooks/run-library';

/** Opens the first run, with the default cluster, network and pace. */
export function useCleanStart(): () => void {
  const page = usePageStore();
  const { open } = use(RunLibraryContext);
  return () => {
    // The library opens nothing behind a dialog.
    if (page.getState().where.dialog !== null) page.getState().closeDialog();
    void open(page, { kind: 'first' });
  };
}

export function LogoButton(): JSX.Element {
  const hint = useWords()('story.header.cleanStart');
  return (
    <button
      type="button"
      className="header-logo"
      title={hint}
      aria-label={`Ensemble: ${hint}`}
      data-testid="clean-start"
      onClick={useCleanStart()}
    >
      <svg viewBox="0 0 18 18" aria-hidden="true">
        <circle fill="var(--e2)" cx="9" cy="3.4" r="3.4" />
        <circle cx="2.9" cy="8.6" r="2.6" />
        <circle cx="15.1" cy="8.6" r="2.6" />
        <circle cx="5.4" cy="15.2" r="2.6" />
        <circle cx="12.6" cy="15.2" r="2.6" />
      </svg>
      <span>Ensemble</span>
    </button>
  );
}
