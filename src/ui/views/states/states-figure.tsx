import { type Diagram, type Drawing, down } from '../../../engine/contract/diagram';
import { assert } from '../../../engine/kernel/assert';
import type { RunFigure } from '../../../engine/questions/run-figure';
import { tell } from '../../../engine/story/telling';
import { type DrawnFigure, type FigureContext, figureWidth as width } from '../answer-figure';
import { excerptOf } from './excerpt';
import { type FigureNow, figureNow } from './figure-now';
import { FigurePicture } from './figure-picture';
import { momentOf, movedLast } from './moment';
import { type Sheet, sheetsOf, wholeSheetOf } from './sheets';
import { describeArrow, labelSize, type Wording, wordingOf } from './wording';

const mostHeight = 440;
const heights = [200, 280, 360, mostHeight];
/** Labels then have 12 px on a phone, also after rounding. */
const leastScale = 12.02 / labelSize;

/** The state chart of the kind of process that has moved last. It has the state `down` only if a process is in it. */
export function statesFigure({ entry, trace, to }: RunFigure, { t }: FigureContext): DrawnFigure {
  const wording = wordingOf(t, entry.portrait, trace.setup.code);
  const diagrams = entry.portrait.diagrams(trace.setup).filter(({ processes }) => processes.length > 0);
  const moment = momentOf(trace, to, tell(trace, entry.story), diagrams);
  const whole = diagrams.find(({ name }) => name === movedLast(moment)) ?? diagrams[0];
  assert(whole !== undefined, 'every process has a chart');
  const needsDown = moment.tokens.some(({ diagram, state }) => diagram === whole.name && state === down);
  const { sheet, height } = lowestSheet(needsDown ? whole : withStates(whole, ({ id }) => id !== down), wording);
  assert(sheet?.figures[0] !== undefined, 'the chart is on a sheet');
  const figure = figureNow(sheet.figures[0], { ...moment, moves: [] }, wording, null);
  return {
    height,
    svg: (
      <svg role="img" aria-label={arrowsInWords(figure, wording)} viewBox={`0 0 ${width} ${height}`}>
        <g transform={`scale(${sheet.scale.toFixed(3)})`}>
          <FigurePicture figure={figure} wording={wording} hasTitle={false} />
        </g>
      </svg>
    ),
  };
}

const withStates = (diagram: Diagram, isKept: (state: Drawing['states'][number]) => boolean): Diagram => ({
  ...diagram,
  drawings: diagram.drawings.map((each) => excerptOf(each, new Set(each.states.filter(isKept).map(({ id }) => id)))),
});

/** A chart that is too large for a phone loses its inner states, and only then shrinks. */
function lowestSheet(
  diagram: Diagram,
  wording: Wording,
): { readonly sheet: Sheet | undefined; readonly height: number } {
  const outer = withStates(diagram, ({ group }) => group === null);
  for (const each of [diagram, outer])
    for (const height of heights) {
      const sheet = wholeSheetOf([each], { width, height }, wording, leastScale);
      if (sheet !== null) return { sheet, height };
    }
  return { sheet: sheetsOf([outer], { width, height: mostHeight }, wording)[0], height: mostHeight };
}

const arrowsInWords = ({ drawing }: FigureNow, wording: Wording): string =>
  drawing.arrows
    .flatMap((arrow) => (arrow.label === null ? [] : describeArrow(arrow, arrow.label, wording)))
    .join('\n');
