import { nameIn } from '../../../engine/kernel/world';
import { laneName } from '../../../engine/messages/choose-lanes';
import { draw } from '../../../engine/messages/diagram/draw';
import { drawNames, evenColumns, type LaneMembers } from '../../../engine/messages/diagram/lanes';
import { sizes } from '../../../engine/messages/diagram/shapes';
import { stagePaints } from '../../../engine/messages/diagram/stage-paints';
import { stillDiagramInParts } from '../../../engine/messages/diagram/still-diagram';
import { excerptOf, participantsOf } from '../../../engine/messages/excerpt';
import { exchangeOf } from '../../../engine/messages/exchange';
import type { Exchange } from '../../../engine/messages/exchange-types';
import { readBothLanguages } from '../../../engine/questions/figure-plan';
import type { RunFigure } from '../../../engine/questions/run-figure';
import { finish } from '../../../engine/runs/work';
import { type DrawnFigure, type FigureContext, figureWidth } from '../answer-figure';
import { drawPartition } from './draw-partition';
import { Shapes } from './shapes';

/** A short sequence diagram. A screen reader gets its rows in words. */
export async function messagesFigure(figure: RunFigure, context: FigureContext): Promise<DrawnFigure> {
  const { entry, trace, from, hasHeartbeats } = figure;
  const { t, language } = context;
  const excerpt = excerptOf(exchangeOf(trace, entry.portrait, await entry.annotator?.()), figure);
  const columns = evenColumns(lanesOf(figure, excerpt, context), figureWidth);
  const options = { ...columns, showsAll: hasHeartbeats, t };
  const headings = figure.headings.map(({ step, texts }) => ({ step, text: () => texts[language] ?? '' }));
  const diagram = finish(stillDiagramInParts(excerpt, options, { from, to: excerpt.length - 1, headings }));
  const { behind, rows } = draw(diagram, { top: 0, bottom: diagram.height, paints: stagePaints(trace, entry.story) });
  const partition = drawPartition(figure, diagram, t);
  const top = sizes.namesHeight + (partition?.headroom ?? 0);
  const height = top + diagram.height;
  const parts = partition ? [partition, ...rows] : rows;
  return {
    height: Math.ceil((height * figureWidth) / diagram.width),
    svg: (
      <svg role="img" aria-label={parts.map(({ text }) => text).join('\n')} viewBox={`0 0 ${diagram.width} ${height}`}>
        <Shapes shapes={drawNames(diagram)} />
        <g transform={`translate(0 ${top})`}>
          <Shapes shapes={[...behind, ...parts.flatMap(({ shapes }) => shapes)]} />
        </g>
      </svg>
    ),
  };
}

/** A lane for `any` is left out if no participant remains for it. */
function lanesOf(figure: RunFigure, excerpt: Exchange, { t, language }: FigureContext): readonly LaneMembers[] {
  const { lanes, trace } = figure;
  const participants = participantsOf(excerpt, figure);
  const wanted = lanes ?? participants.toSorted((a, b) => a - b).map((id) => ({ name: '', processes: [id] }));
  const free = participants.filter((id) => !wanted.some(({ processes }) => processes.includes(id)));
  return wanted.flatMap((lane) => {
    const processes = lane.processes.length > 0 ? lane.processes : free.splice(0, 1);
    const [first, second] = processes;
    if (first === undefined) return [];
    const names = processes.map((id) => nameIn(trace, id)).join(' ');
    const added = readBothLanguages(lane.name)[language];
    if (second !== undefined) return { name: added || names, processes };
    return { name: added ? `${names} ${added}` : laneName(excerpt, first, t), processes };
  });
}
