import type { Translate } from '../../../../engine/i18n/translator';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { nameIn } from '../../../../engine/kernel/world';
import { draw } from '../../../../engine/messages/diagram/draw';
import { drawNames, evenColumns, type LaneMembers } from '../../../../engine/messages/diagram/lanes';
import { sizes } from '../../../../engine/messages/diagram/shapes';
import { stagePaints } from '../../../../engine/messages/diagram/stage-paints';
import { stillDiagramInParts } from '../../../../engine/messages/diagram/still-diagram';
import { excerptOf, participantsOf } from '../../../../engine/messages/excerpt';
import { exchangeOf } from '../../../../engine/messages/exchange';
import { finish } from '../../../../engine/messages/finish';
import type { RunFigure } from '../../../../engine/questions/run-figure';
import { Shapes } from '../../../../ui/views/messages/shapes';
import { type DrawnFigure, figureWidth } from './drawn-figure';

/** A short sequence diagram. A screen reader gets its rows in words. */
export async function drawDiagram(figure: RunFigure, t: Translate): Promise<DrawnFigure> {
  const { entry, trace, from, hasHeartbeats } = figure;
  const excerpt = excerptOf(exchangeOf(trace, entry.portrait, await entry.annotator?.()), figure);
  const columns = evenColumns(lanesOf(figure, participantsOf(excerpt, figure)), figureWidth);
  const options = { ...columns, showsAll: hasHeartbeats, t };
  const diagram = finish(stillDiagramInParts(excerpt, options, { from, to: excerpt.length - 1 }));
  const { behind, rows } = draw(diagram, { top: 0, bottom: diagram.height, paints: stagePaints(trace, entry.story) });
  const height = sizes.namesHeight + diagram.height;
  return {
    height: Math.ceil((height * figureWidth) / diagram.width),
    svg: (
      <svg role="img" aria-label={rows.map(({ text }) => text).join('\n')} viewBox={`0 0 ${diagram.width} ${height}`}>
        <Shapes shapes={drawNames(diagram)} />
        <g transform={`translate(0 ${sizes.namesHeight})`}>
          <Shapes shapes={[...behind, ...rows.flatMap(({ shapes }) => shapes)]} />
        </g>
      </svg>
    ),
  };
}

/** A lane for `any` is left out if no participant remains for it. */
function lanesOf({ lanes, trace }: RunFigure, participants: readonly ProcessId[]): readonly LaneMembers[] {
  const wanted = lanes ?? participants.toSorted((a, b) => a - b).map((id) => ({ name: '', processes: [id] }));
  const free = participants.filter((id) => !wanted.some(({ processes }) => processes.includes(id)));
  return wanted.flatMap((lane) => {
    const processes = lane.processes.length > 0 ? lane.processes : free.splice(0, 1);
    const names = processes.map((id) => nameIn(trace, id)).join(' ');
    const name = processes.length > 1 ? lane.name || names : `${names} ${lane.name}`.trim();
    return processes.length === 0 ? [] : { name, processes };
  });
}
