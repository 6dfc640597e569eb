import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { nameIn } from '../../../engine/kernel/world';
import type { Znodes } from '../../../engine/kernel/znodes';
import { worldOf } from '../../../engine/runs/selectors';
import { stepAt } from '../../../engine/runs/timeline';
import type { PrintedViewProps } from '../../band/printed-view';
import { sizes } from './label';
import { layoutOf } from './layout';
import { remarkOn, serverChoice, shownCopy, worldBeforeScene } from './shown-copy';
import { TreeDrawing } from './tree-drawing';

const [scale, head] = [1.2, 26];

export function PrintedZnodes({
  znodes,
  run,
  trace,
  now,
  width,
  height,
}: PrintedViewProps & { readonly znodes: Znodes }): JSX.Element {
  const t = useWords();
  const step = stepAt(trace, now);
  const world = worldOf(trace, step);
  const copy = shownCopy(znodes.copies(world), serverChoice(trace.setup).getState());
  const tree = znodes.treeOf(copy.server, { world, before: worldBeforeScene(run, trace, step) });
  const room = { width: width / scale, height: height / scale - head };
  const layout = layoutOf(tree, room, { opened: new Map(), wanted: null }, t);
  const title = t('znodes.of', { name: nameIn(world, copy.server) });
  return (
    <svg viewBox={`0 0 ${room.width} ${room.height + head}`} width={width} height={height}>
      <title>{title}</title>
      <text y={sizes.note} fontSize={sizes.note} fill="var(--ink-2)">
        {[title, remarkOn(copy, t)].filter(Boolean).join(' · ')}
      </text>
      <g transform={`translate(0 ${head})`}>
        <TreeDrawing layout={layout} />
      </g>
    </svg>
  );
}
