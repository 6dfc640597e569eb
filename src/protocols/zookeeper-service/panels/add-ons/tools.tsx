import { type JSX, useMemo } from 'react';
import type { Trace } from '../../../../engine/kernel/trace';
import { currentTrace } from '../../../../engine/runs/selectors';
import { useOpenDialog } from '../../../../state/page/use-page';
import { usePlayer } from '../../../../state/player/use-player';
import { Button } from '../../../../ui/controls';
import { staleReads } from '../../explain/history/consistency';
import { operationsIn } from '../../explain/history/operations';
import type { Service } from '../../model/state';
import { usePanelWords } from '../use-panel-words';

/** Looking for stale reads takes time, so the stage does it only in runs of at most this many steps. */
const longestRun = 5000;

/** The way to the dialogs. After a stale read, the button for the history stands out. */
export function Tools(): JSX.Element | null {
  const say = usePanelWords();
  const openDialog = useOpenDialog();
  const trace = usePlayer(currentTrace) as unknown as Trace<Service>;
  const stale = useMemo(
    () => (trace.steps.length > longestRun ? [] : [...staleReads(operationsIn(trace)).keys()]),
    [trace],
  );
  const count = usePlayer(({ playhead }) => stale.filter(({ to }) => to !== null && to <= playhead).length);
  if (trace.setup.config.clients.length === 0) return null;
  return (
    <div className="service-tools">
      {['consistency', 'zoo-cfg'].map((name) => {
        const isStale = name === 'consistency' && count > 0;
        return (
          <Button
            key={name}
            kind={isStale ? 'plain' : 'quiet'}
            className={isStale ? 'is-stale' : ''}
            aria-haspopup="dialog"
            title={say(`${name}.about`)}
            data-testid={`tool-${name}`}
            onClick={() => openDialog(`overview-${name}`)}
          >
            {say(name)}
            {isStale && <b title={say('consistency.found', { count })}>{count}</b>}
          </Button>
        );
      })}
    </div>
  );
}
