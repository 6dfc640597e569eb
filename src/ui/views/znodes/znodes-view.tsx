import { type JSX, use, useEffect } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../../../engine/i18n/use-words';
import { oncePer } from '../../../engine/kernel/once-per';
import { nameIn } from '../../../engine/kernel/world';
import type { Znodes } from '../../../engine/kernel/znodes';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { currentTrace, worldAtPlayhead, worldBefore } from '../../../engine/runs/selectors';
import type { Player } from '../../../state/player/contract';
import { watchedProcess } from '../../../state/player/targets';
import { toldRun } from '../../../state/player/told-run';
import { useCalmPlayer, usePlayer } from '../../../state/player/use-player';
import type { ViewProps } from '../../band/box';
import { lateData } from '../../late/late';
import { LiveTree } from './live-tree';
import { remarkOn, serverChoice, shownCopy, worldBeforeScene } from './shown-copy';
import './znodes.css';

export const ZnodesView = ({ box }: ViewProps): JSX.Element => (
  <ZnodeBrowser isWide={box.width > 2.5 * box.height && box.width > 600} wanted={null} />
);

interface BrowserProps {
  /** Whether the servers, the tree and the details stand side by side. */
  readonly isWide: boolean;
  /** The path that is chosen at first. */
  readonly wanted: string | null;
}

const loaderOf = oncePer((load: () => Promise<Znodes>) => lateData(load));

/** The tree of one server at the playhead. It fills its parent. */
export function ZnodeBrowser(props: BrowserProps): JSX.Element | null {
  const { znodes: load, protocol } = usePlayer(({ entry }) => entry);
  const scenario = usePlayer((state) => state.scenario.id);
  return load ? <Browser key={scenario} znodes={use(loaderOf(load)(protocol.id))} {...props} /> : null;
}

function Browser({ znodes, isWide, wanted }: BrowserProps & { readonly znodes: Znodes }): JSX.Element {
  const t = useWords();
  const world = useCalmPlayer(worldAtPlayhead);
  const before = useCalmPlayer(earlierWorld) ?? world;
  const copies = znodes.copies(world);
  const choice = serverChoice(usePlayer((state) => currentTrace(state).setup));
  const selected = usePlayer(watchedProcess);
  const isServerSelected = copies.some(({ server }) => server === selected);
  useEffect(() => {
    if (isServerSelected) choice.setState(selected, true);
  }, [choice, selected, isServerSelected]);
  const shown = shownCopy(copies, useStore(choice));
  const title = t('znodes.of', { name: nameIn(world, shown.server) });
  return (
    <div className="znodes" data-wide={isWide || undefined} data-testid="znodes">
      <div className="znodes-servers">
        <strong>{title}</strong>
        {copies.map((copy) => (
          <button
            key={copy.server}
            type="button"
            title={remarkOn(copy, t)}
            aria-pressed={copy === shown}
            data-standing={copy.standing}
            data-down={copy.isDown || undefined}
            onClick={() => choice.setState(copy.server, true)}
          >
            {nameIn(world, copy.server)}
          </button>
        ))}
        <p>{remarkOn(shown, t)}</p>
      </div>
      <LiveTree tree={znodes.treeOf(shown.server, { world, before })} title={title} wanted={wanted} />
    </div>
  );
}

const earlierWorld = (state: Player): AnyWorld | null =>
  state.isWorkbench ? worldBefore(state) : worldBeforeScene(toldRun(state), currentTrace(state), state.step);
