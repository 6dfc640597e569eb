import type { JSX, SVGProps } from 'react';
import { type Arrow, type DrawnState, down } from '../../../engine/contract/diagram';
import { eraColour, eraName, paintOf } from '../../stage/era-colour';
import type { Route } from './detour';
import type { FigureNow, SeatedToken, StateNow } from './figure-now';
import { around, arrowPaths, type Rect, rounded, written } from './geometry';
import { padding } from './measure-drawing';
import { tokenFont } from './seats';
import { labelSize, lineHeight, linesOf, nameSize, type Wording } from './wording';
import './states.css';

interface FigurePictureProps {
  readonly figure: FigureNow;
  readonly wording: Wording;
  readonly hasTitle: boolean;
  /** What makes states and tokens work as buttons, and names the arrows. A printed figure has none. */
  readonly controls?: Controls;
}

export interface Controls {
  state(state: DrawnState): SVGProps<SVGGElement>;
  arrow(arrow: Arrow, cause: string): SVGProps<SVGGElement>;
  token(token: SeatedToken): SVGProps<SVGGElement>;
}

/** One diagram with its tokens. */
export function FigurePicture({ figure, wording, hasTitle, controls }: FigurePictureProps): JSX.Element {
  const { diagram, drawing, tokens, lit } = figure;
  // An arrow that only appears for a while lies on top of the others.
  const arrows = drawing.arrows.toSorted((a, b) => Number(a.label === null) - Number(b.label === null));
  return (
    <g transform={`translate(${written(figure.at)})`} data-diagram={diagram.name}>
      {hasTitle && (
        <text className="states-title" y={-12} fontSize={nameSize}>
          {wording.name(diagram.name)}
        </text>
      )}
      {inReadingOrder(figure).map((now) => (
        <g key={now.state.id} data-state={now.state.id} {...controls?.state(now.state)}>
          <StatePicture now={now} figure={figure} name={wording.name(now.state.id)} />
        </g>
      ))}
      {arrows.map((arrow) => {
        const hop = lit.findLast((each) => each.arrow === arrow);
        const cause = hop?.cause ?? arrow.label;
        return cause === null ? null : (
          <g
            key={arrow.id}
            className="states-arrow"
            data-arrow={arrow.id}
            data-lit={hop !== undefined}
            {...controls?.arrow(arrow, cause)}
          >
            <ArrowPicture route={figure.routeOf(arrow)} text={wording.cause(cause)} />
          </g>
        );
      })}
      {tokens.map((token) => (
        <g
          key={token.process}
          transform={`translate(${written(token.at)})`}
          data-token={token.name}
          data-in={token.shownIn.id}
          {...controls?.token(token)}
        >
          <TokenPicture token={token} font={tokenFont(token.size.height, figure.leastFont)} />
        </g>
      ))}
    </g>
  );
}

/** Row by row, and each group before the states inside it. A high state joins those beside it into one row. */
function inReadingOrder(figure: FigureNow, group: string | null = null): readonly StateNow[] {
  const boxes = figure.states.flatMap((now) => (now.state.group === group ? { now, ...figure.rectOf(now.state) } : []));
  let [row, bottom] = [0, Number.NEGATIVE_INFINITY];
  return boxes
    .sort((a, b) => a.y - b.y)
    .map((box) => {
      if (box.y >= bottom) row++;
      bottom = Math.max(bottom, box.y + box.height);
      return { ...box, row };
    })
    .sort((a, b) => a.row - b.row || a.x - b.x)
    .flatMap(({ now }) => [now, ...inReadingOrder(figure, now.state.id)]);
}

const boxOf = ({ x, y, width, height }: Rect): Rect => ({
  x: rounded(x),
  y: rounded(y),
  width: rounded(width),
  height: rounded(height),
});

const fills = {
  faint: 'none',
  plain: 'var(--paper)',
  waiting: 'var(--vote-soft)',
  good: 'var(--e2-soft)',
  bad: 'var(--bad-soft)',
};

function StatePicture({
  now,
  figure,
  name,
}: {
  readonly now: StateNow;
  readonly figure: FigureNow;
  readonly name: string;
}): JSX.Element {
  const { state, nameY, others, isEntered } = now;
  const rect = figure.rectOf(state);
  const fill = state.tone === 'era' ? eraColour(figure.era, '-soft') : fills[state.tone];
  const kind = state.id === down ? down : state.group === null ? 'outer' : 'inner';
  return (
    <>
      <rect
        className="states-box"
        {...boxOf(rect)}
        rx={state.isGroup ? 13 : 10}
        fill={kind === down ? 'none' : fill}
        data-kind={kind}
        data-tone={state.tone}
        data-entered={isEntered}
      />
      <text
        className="states-name"
        x={rounded(rect.x + padding)}
        y={rounded(nameY + 6)}
        fontSize={nameSize}
        data-kind={kind}
        data-tone={state.tone}
      >
        {name}
      </text>
      {others !== null && (
        <text
          className="states-title"
          transform={`translate(${written(others.at)})`}
          y={5}
          fontSize={Math.max(14, figure.leastFont)}
          textAnchor="middle"
        >{`+${others.count}`}</text>
      )}
    </>
  );
}

const shareOnLeft = { start: 0, middle: 0.5, line: 0.5, end: 1 };

function ArrowPicture({ route, text }: { readonly route: Route; readonly text: string }): JSX.Element {
  const { points, label, anchor } = route;
  const { line, head } = arrowPaths(points);
  const lines = linesOf(text, label.width);
  const [top, pitch] =
    anchor === 'line'
      ? [label.y, lineHeight + 5]
      : [label.y + (label.height - lines.length * lineHeight) / 2, lineHeight];
  return (
    <>
      <path className="states-line" d={line} />
      <path className="states-head" d={head} />
      {anchor === 'middle' && <rect {...boxOf(label)} rx={5} fill="var(--ground)" />}
      {lines.map((words, i) => (
        <text
          key={words}
          className="states-cause"
          x={rounded(label.x + shareOnLeft[anchor] * label.width)}
          y={rounded(top + 14 + i * pitch)}
          fontSize={labelSize}
          textAnchor={anchor === 'line' ? 'middle' : anchor}
        >
          {words}
        </text>
      ))}
    </>
  );
}

function TokenPicture({ token, font }: { readonly token: SeatedToken; readonly font: number }): JSX.Element {
  const { size, label, isUnsaved, isSelected } = token;
  const [fill, ink] = coloursOf(token);
  return (
    <g className="states-token">
      <rect
        className="states-disc"
        {...boxOf(around([0, 0], size))}
        rx={size.height / 2}
        fill={fill}
        data-unsaved={isUnsaved}
        data-selected={isSelected}
      />
      <text y={rounded(font / 3)} fontSize={font} fontWeight={700} textAnchor="middle" fill={ink}>
        {label}
      </text>
    </g>
  );
}

function coloursOf(token: SeatedToken): readonly [fill: string, ink: string] {
  const { state, leads, isUnsaved, shownIn } = token;
  const era = paintOf(token);
  if (state === down) return ['var(--hair)', 'var(--ink)'];
  if (isUnsaved) return ['var(--paper)', 'var(--ink)'];
  if (era === 'vacant' || shownIn.tone === 'waiting') return ['var(--vote)', 'var(--on-vote)'];
  if (shownIn.tone === 'good') return ['var(--e2)', 'var(--on)'];
  if (shownIn.tone === 'bad') return ['var(--bad)', 'var(--on)'];
  if (eraName(era) === 'none') return ['var(--ink-2)', 'var(--paper)'];
  return leads ? [eraColour(era), 'var(--on)'] : [eraColour(era, '-mid'), 'var(--ink)'];
}
