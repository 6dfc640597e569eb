import { type JSX, use } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { hasChangedNetwork } from '../../engine/runs/cluster-name';
import { currentTrace } from '../../engine/runs/selectors';
import { usePageStore } from '../../state/page/use-page';
import { usePlayer } from '../../state/player/use-player';
import { Button } from '../controls/button';
import { RunLibraryContext, useOpenTab } from '../hooks/run-library';
import { useIsPrepared } from './use-cluster-name';

/** Opens the default cluster of the open protocol. Null if that protocol has no tab. */
export function useReset(): (() => void) | null {
  const page = usePageStore();
  const { open } = use(RunLibraryContext);
  const tab = useOpenTab();
  return tab && (() => void open(page, { kind: 'healthy', id: tab.healthyRun }));
}

/** It stands next to the name of a network that the user has changed. That of a prepared run is part of its story. */
export function ResetButton(): JSX.Element | null {
  const t = useWords();
  const reset = useReset();
  const entry = usePlayer((state) => state.entry);
  const setup = usePlayer((state) => currentTrace(state).setup);
  const isPrepared = useIsPrepared();
  if (reset === null || isPrepared || !hasChangedNetwork({ entry, setup })) return null;
  return (
    <Button
      kind="quiet"
      className="cluster-reset"
      title={t('story.cluster.reset.hint')}
      data-testid="reset-network"
      onClick={reset}
    >
      {t('story.cluster.reset')}
    </Button>
  );
}
