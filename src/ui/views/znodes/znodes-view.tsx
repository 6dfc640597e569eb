import { type CSSProperties, type JSX, use } from 'react';
import type { Znodes } from '../../../engine/contract/znodes';
import { oncePer } from '../../../engine/kernel/once-per';
import { watchedProcess } from '../../../state/player/acts/targets';
import { toldRun } from '../../../state/player/story/told-run';
import { usePlayer, useThrottledPlayer } from '../../../state/player/use-player';
import { lateData } from '../../late/late';
import type { ViewProps } from '../../layout/box';
import { textSizeIn } from '../text-size';
import { ConsolePane } from './console/console-pane';
import { LiveTree } from './live-tree';
import { isLastScene, restingTree } from './resting-tree';
import { useZnodeTree } from './use-znode-tree';
import './znodes.css';

export function ZnodesView({ box, isEditable = false }: ViewProps): JSX.Element {
  if (!isEditable) return <ZnodeBrowser isWide={box.width > 1.8 * box.height && box.width > narrow} />;
  const isWide = box.width > narrow;
  // The text grows with the whole view, although each pane has only a part of it.
  const style = { '--grown-text': textSizeIn(box, 0) } as CSSProperties;
  return (
    <div className="znodes-panes" style={style} data-wide={isWide || undefined}>
      <ZnodeBrowser isWide={false} isEditable />
      <ConsolePane isWide={isWide} />
    </div>
  );
}

const narrow = 600;

interface BrowserProps {
  /** Whether the tree and the details stand side by side. */
  readonly isWide: boolean;
  readonly isEditable?: boolean;
  /** The path that is chosen at first. */
  readonly wanted?: string | null;
}

const loaderOf = oncePer((load: () => Promise<Znodes>) => lateData(load));

/** The tree at the playhead. It fills its parent. */
export function ZnodeBrowser(props: BrowserProps): JSX.Element | null {
  const { znodes: load, protocol } = usePlayer(({ entry }) => entry);
  const scenario = usePlayer((state) => state.scenario.id);
  return load ? <Browser key={scenario} znodes={use(loaderOf(load)(protocol.id))} {...props} /> : null;
}

function Browser({
  znodes,
  isWide,
  isEditable = false,
  wanted = null,
}: BrowserProps & { readonly znodes: Znodes }): JSX.Element {
  const isAtRest = useThrottledPlayer((state) => !state.isWorkbench && isLastScene(toldRun(state), state.step));
  const tree = useZnodeTree(znodes);
  const selected = usePlayer(watchedProcess);
  return (
    <div className="znodes" data-wide={isWide || undefined} data-testid="znodes">
      <LiveTree
        znodes={znodes}
        isEditable={isEditable}
        tree={isAtRest ? restingTree(tree) : tree}
        selected={selected}
        wanted={wanted}
      />
    </div>
  );
}
