import { type JSX, use } from 'react';
import { ownRuns } from '../../../engine/experiments/has-outages';
import { useWords } from '../../../engine/i18n/use-words';
import { currentState } from '../../../state/page/current-run';
import { usePageStore } from '../../../state/page/use-page';
import { clusterShown } from '../../../state/player/cluster-shown';
import { Button } from '../../controls';
import { RunLibraryContext } from '../../hooks/run-library';

/** Leads to the experiment `outage` with the current cluster. The code of experiments loads only then. */
export function KillOften({ isShort }: { readonly isShort: boolean }): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const { whenOpened } = use(RunLibraryContext);
  const open = async (): Promise<void> => {
    // The click can also end the editing of a time, which starts a new cluster.
    const [{ openOutage }] = await Promise.all([import('../../chart/open-outage'), whenOpened()]);
    await openOutage(page, clusterShown(currentState(page)));
  };
  return (
    <Button
      className="network-kills"
      title={isShort ? t('network.killOften', { count: ownRuns }) : undefined}
      data-testid="kill-often"
      onClick={() => void open()}
    >
      {t(isShort ? 'network.killOften.short' : 'network.killOften', { count: ownRuns })}
    </Button>
  );
}
