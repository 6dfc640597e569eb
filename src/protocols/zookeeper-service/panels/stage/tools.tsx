import { type JSX, type KeyboardEvent, useMemo } from 'react';
import type { Trace } from '../../../../engine/kernel/trace';
import { currentTrace } from '../../../../engine/runs/selectors';
import { useOpenDialog, usePair } from '../../../../state/page/use-page';
import { usePlayer } from '../../../../state/player/use-player';
import { staleReads } from '../../explain/history/consistency';
import { operationsIn } from '../../explain/history/operations';
import type { Service } from '../../model/state';
import { clickedZnode } from '../clicked-znode';
import { usePanelWords } from '../use-panel-words';
import type { Area } from './layout';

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
  // Without clients, the tree takes this place.
  if (trace.setup.config.clients.length === 0) return null;
  return (
    <div className="service-tools">
      {['console', 'consistency', 'zoo-cfg'].map((name) => {
        const isStale = name === 'consistency' && count > 0;
        return (
          <button
            key={name}
            type="button"
            className={isStale ? 'is-stale' : ''}
            aria-haspopup="dialog"
            title={say(`${name}.about`)}
            data-testid={`tool-${name}`}
            onClick={() => openDialog(`overview-${name}`)}
          >
            {say(name)}
            {isStale && <b title={say('consistency.found', { count })}>{count}</b>}
          </button>
        );
      })}
    </div>
  );
}

/** Turns this area into a button for a znode, or for the whole tree. A dialog could not say which of two runs it shows. */
export function TreeButton({ area, path }: { readonly area: Area; readonly path?: string }): JSX.Element | null {
  const say = usePanelWords();
  const openDialog = useOpenDialog();
  const isAlone = usePair((pair) => pair === null);
  const open = (): void => {
    clickedZnode.path = path ?? '/';
    openDialog('overview-tree');
  };
  const openByKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    open();
  };
  if (!isAlone) return null;
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no buttons.
    <rect
      {...area}
      className={path ? 'service-more is-znode' : 'service-more'}
      rx={6}
      role="button"
      tabIndex={0}
      aria-haspopup="dialog"
      aria-label={path ?? say('tree.open')}
      onClick={open}
      onKeyDown={openByKey}
    >
      <title>{path}</title>
    </rect>
  );
}
