import type { JSX } from 'react';
import type { Znodes } from '../../../engine/contract/znodes';
import { useWords } from '../../../engine/i18n/use-words';
import { assert } from '../../../engine/kernel/assert';
import { worldOf } from '../../../engine/runs/selectors';
import { stepAt } from '../../../engine/runs/timeline';
import type { PrintedView, PrintedViewProps, PrintRequest } from '../../layout/printed-view';
import { layoutOf, type TreeLayout } from './layout';
import { isLastScene, restingTree } from './resting-tree';
import { ContinuedHead, RowDrawing } from './row-drawing';
import { worldBeforeScene } from './world-before-scene';

export async function loadPrinted({ entry }: PrintRequest): Promise<PrintedView> {
  const znodes = await entry.znodes?.();
  assert(znodes !== undefined, 'the protocol has znodes');
  return (props) => <PrintedZnodes {...props} znodes={znodes} />;
}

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
  const tree = znodes.treeOf({ world: worldOf(trace, step), before: worldBeforeScene(run, trace, step) });
  const shown = isLastScene(run, step) ? restingTree(tree) : tree;
  const layout = layoutOf(shown, { width, height, textSize: Math.min(24, width / 24) }, null, t);
  return <TreeDrawing layout={layout} width={width} height={height} />;
}

export function TreeDrawing({
  layout,
  width,
  height,
}: Pick<PrintedViewProps, 'width' | 'height'> & { readonly layout: TreeLayout }): JSX.Element {
  const t = useWords();
  const placeOf = (half: number, line: number): string =>
    `translate(${half * layout.width} ${(line + 0.5) * layout.pitch})`;
  return (
    <svg viewBox={`0 0 ${width} ${height}`} width={width} height={height}>
      <title>{t('znodes.title')}</title>
      <rect width={width} height={height} rx={10} fill="var(--paper)" />
      <g transform={`scale(${layout.scale})`}>
        {layout.rows.map((row) => (
          <g key={row.id} transform={placeOf(row.half, row.line)} data-znode={row.znode?.path}>
            <RowDrawing row={row} layout={layout} />
          </g>
        ))}
        {layout.continued !== null && (
          <g transform={placeOf(1, 0)}>
            <ContinuedHead layout={layout} />
          </g>
        )}
      </g>
    </svg>
  );
}
