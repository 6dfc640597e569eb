import type { JSX } from 'react';
import { loadCrashPointTexts } from '../../../engine/i18n/load-texts';
import { useWords } from '../../../engine/i18n/use-words';
import { assert } from '../../../engine/kernel/assert';
import { loadCrashTable } from '../../../engine/runs/crash-points/list';
import { textWidth } from '../../../engine/text/text-width';
import { crashRole } from '../../../state/page/crash-panel';
import { type CrashSheet, fillSheet } from '../../../state/player/acts/crash-sheet';
import type { PlayerState } from '../../../state/player/contract';
import { inParts } from '../../hooks/in-parts';
import type { Box } from '../../layout/box';
import { Label } from './marks';
import { panelContent } from './panel-content';
import { TableDrawing } from './table-drawing';
import { tableLayout } from './table-layout';

type Size = Pick<Box, 'width' | 'height'>;

/** The panel without its buttons. A `figure` stands alone, so it has all outcomes, and marks no point as played. */
export async function loadPrintedPanel(
  state: PlayerState,
  shows: 'watched' | 'all' | 'figure',
): Promise<(size: Size) => JSX.Element> {
  const [table] = await Promise.all([loadCrashTable(state.entry), loadCrashPointTexts(state.language)]);
  assert(table !== null, 'the protocol has crash points');
  const live = await inParts(fillSheet(state, table, table.followers ? crashRole() : 'leader'));
  const rows = live.rows.map((row) => ({ ...row, isPending: false, isPlayed: row.isPlayed && shows !== 'figure' }));
  const sheet = { ...live, rows, isReplay: live.isReplay && shows !== 'figure' };
  return ({ width, height }) => (
    <PrintedPanel sheet={sheet} showsAll={shows !== 'watched'} width={width} height={height} />
  );
}

const [headHeight, titleSize] = [36, 22];

export function PrintedPanel({
  sheet,
  showsAll,
  width,
  height,
}: Size & { readonly sheet: CrashSheet; readonly showsAll: boolean }): JSX.Element {
  const content = panelContent(sheet, showsAll, useWords());
  const layout = tableLayout(content, { width, height: height - headHeight }, { least: 12, most: 18 });
  return (
    <svg role="img" aria-label={content.title} viewBox={`0 0 ${width} ${height}`}>
      <Label x={0} y={13} size={titleSize} fontWeight={700}>
        {content.title}
      </Label>
      <Label x={textWidth(content.title, titleSize, true) + titleSize} y={15} size={17} fill="var(--ink-2)">
        {content.note}
      </Label>
      <g transform={`translate(0 ${headHeight})`}>
        <TableDrawing content={content} layout={layout} isLive={false} />
      </g>
    </svg>
  );
}
