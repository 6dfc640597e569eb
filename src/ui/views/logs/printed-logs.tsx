import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { at } from '../../../engine/kernel/vector';
import { worldOf } from '../../../engine/runs/selectors';
import { stepAt } from '../../../engine/runs/timeline';
import { sceneAt } from '../../../state/player/story/told-run';
import type { PrintedViewProps } from '../../layout/printed-view';
import { layoutOf } from './layout';
import { LogsDrawing } from './logs-drawing';
import { ringsIn, slotsQuoted } from './marks';
import { sheetOf } from './sheet';

export function PrintedLogs({
  run,
  trace,
  entry,
  now,
  width,
  height,
  quotes = [],
}: PrintedViewProps): JSX.Element | null {
  const t = useWords();
  const step = stepAt(trace, now);
  const sheet = sheetOf(entry.story, worldOf(trace, step));
  if (sheet === null) return null;
  const rings = ringsIn(sheet, at(run.telling.scenes, sceneAt(run, step))?.claim, null);
  const wishes = { ringed: rings.flat(), quoted: slotsQuoted(sheet, quotes), opened: [] };
  const layout = layoutOf(sheet, { width, height, textSize: 24 }, wishes, t);
  return (
    <svg role="presentation" viewBox={`0 0 ${layout.width} ${layout.height}`} width={width} height={height}>
      <LogsDrawing sheet={sheet} layout={layout} rings={rings} />
    </svg>
  );
}
