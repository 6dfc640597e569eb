import { type ComponentType, type JSX, memo, useMemo } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Duration } from '../../../engine/kernel/ids';
import type { Flight, Telling } from '../../../engine/story/telling';
import { textWidth } from '../../../engine/text/text-width';
import { eraColour, eraName } from '../../stage/era-colour';
import { arrowPaths, arrowsOn, headOf, lineOf } from './arrows';
import { type Bar, barPaths, barsOf, cutLines, outlinePaths, roundedBar, short } from './lanes';
import { placeLocks } from './locks';
import type { PlacedMark } from './marks';
import { laneTop, type TimeLayout } from './time-layout';
import { positionOf, type TimeScale } from './time-scale';
import { placeWrites, writeType } from './writes';

export interface LanesProps {
  readonly telling: Telling;
  readonly flights: readonly Flight[];
  readonly scale: TimeScale;
  readonly layout: TimeLayout;
  readonly marks: readonly PlacedMark[];
  /** How long a disk write normally takes at most. */
  readonly usualWrite: Duration;
}

/**
 * The lanes of the whole known run. A cover hides everything right of the playhead, so the browser draws this only once
 * for each run and scale.
 */
export const PastTime = memo(function PastTime({
  Overlay,
  ...props
}: LanesProps & { readonly Overlay: ComponentType<LanesProps> }): JSX.Element {
  const { top, bottom, width } = props.layout;
  return (
    <svg className="story-time" viewBox={`0 0 ${width} ${bottom}`} aria-hidden="true">
      <HatchPatterns />
      <rect className="time-ground" y={top} width={width} height={bottom - top} />
      <LaneNames layout={props.layout} />
      <Lanes {...props} />
      <Overlay {...props} />
    </svg>
  );
});

export const LaneNames = ({ layout: { names, type } }: Pick<LanesProps, 'layout'>): JSX.Element => (
  <>
    {names.map(({ text, x, y }) => (
      <text key={text} className="time-name" {...{ x, y }} fontSize={type.name}>
        {text}
      </text>
    ))}
  </>
);

/** The lanes with their messages, disk writes and cuts. */
export function Lanes(props: LanesProps): JSX.Element {
  const { telling, scale, layout } = props;
  const { bar } = layout;
  const bars = barsIn(telling, scale, layout);
  const [dark, pale] = [bars.filter(({ isDark }) => isDark), bars.filter(({ isDark }) => !isDark)];
  const breaks = breaksOf(scale, bar);
  return (
    <>
      <Bars bars={bars} layout={layout} />
      <Deaths bars={bars} layout={layout} />
      <path className="time-squeezed" strokeWidth={bar * 0.12} d={slashes(dark, breaks, layout)} />
      <path className="time-squeezed is-on-pale" d={slashes(pale, breaks, layout)} />
      <Arrows {...props} />
      <Writes {...props} />
      {cutLines(telling, scale, layout).map(({ below, from, to }) => {
        const y = short(laneTop(layout, below + 1) - (layout.pitch - bar) / 2);
        return <path key={`${below} ${from}`} className="time-cut" d={`M${short(from)} ${y}H${short(to)}`} />;
      })}
    </>
  );
}

interface BarsProps extends Pick<LanesProps, 'layout'> {
  readonly bars: readonly Bar[];
}

export const Bars = ({ bars, layout }: BarsProps): JSX.Element => (
  <>
    {[...barPaths(bars, layout)].map(([fill, d]) => (
      <path key={fill} d={d} fill={fill} />
    ))}
    {outlinePaths(bars, layout).map(({ colour, isDashed, d }) => (
      <path key={colour} d={d} fill="none" stroke={colour} strokeDasharray={isDashed ? '3 3' : undefined} />
    ))}
  </>
);

const barsIn = ({ lanes }: Telling, scale: TimeScale, layout: TimeLayout): readonly Bar[] =>
  lanes.flatMap((lane, i) => barsOf(lane, i, scale, layout.right));

/** The looks of lanes whose process is stale, in each colour and without one. */
export const HatchPatterns = (): JSX.Element => (
  <defs>
    {[0, 1, 2, 3, 4, 5].map((era) => (
      <pattern
        key={era}
        id={`stale-time-${eraName(era)}`}
        {...{ width: 7, height: 7, patternUnits: 'userSpaceOnUse', patternTransform: 'rotate(40)' }}
      >
        <rect width="7" height="7" fill="var(--paper)" />
        <rect width="1.2" height="7" fill={eraColour(era, '-line')} />
      </pattern>
    ))}
  </defs>
);

/** A red cross where a process died, and dots while it is down. */
export function Deaths({ bars, layout }: BarsProps): JSX.Element {
  const size = layout.bar * 0.33;
  let [crosses, dots] = ['', ''];
  for (const [i, { fill, lane, from, to }] of bars.entries()) {
    if (fill !== null) continue;
    const y = laneTop(layout, lane) + layout.bar / 2;
    const hasDied = bars[i - 1]?.lane === lane;
    const start = hasDied ? from + size * 3 : from;
    // A short gap has its cross at the same distance, or the crashes would seem to have another order.
    if (hasDied)
      crosses += `M${short(from + size / 4)} ${short(y - size)}l${short(2 * size)} ${short(2 * size)}m0 ${short(-2 * size)}l${short(-2 * size)} ${short(2 * size)}`;
    // Only the visible part, because in a long run a browser draws dots very slowly.
    const [first, last] = [Math.max(start, layout.left), Math.min(to - 2, layout.right)];
    if (last > first) dots += `M${short(first)} ${short(y)}H${short(last)}`;
  }
  return (
    <>
      <path className="time-dead" d={dots} />
      <path className="time-cross" strokeWidth={Math.min(3, size * 0.43)} d={crosses} />
    </>
  );
}

/** Where squeezed time has a sign. Signs that would touch are left out. */
export function breaksOf(scale: TimeScale, bar: number): readonly number[] {
  const found: number[] = [];
  for (const { from, to } of scale.reading.squeezed) {
    const x = (positionOf(scale, from) + positionOf(scale, to)) / 2;
    if (x - (found.at(-1) ?? Number.NEGATIVE_INFINITY) >= 2 * bar) found.push(x);
  }
  return found;
}

/** Two slashes for each squeezed part of a lane. */
function slashes(bars: readonly Bar[], breaks: readonly number[], layout: TimeLayout): string {
  const { bar } = layout;
  let d = '';
  for (const x of breaks) {
    for (const { fill, lane, ...part } of bars)
      if (fill !== null && part.from < x - bar / 2 && part.to > x + bar / 2)
        for (const offset of [-0.2, 0.12])
          d += `M${short(x + (offset - 0.12) * bar)} ${short(laneTop(layout, lane) + bar)}l${short(bar * 0.3)} ${short(-bar)}`;
  }
  return d;
}

/** The word in each locked lane, as soon as it has room before `until`. */
export function Locks({
  until,
  telling,
  scale,
  layout,
  marks,
}: LanesProps & { readonly until: number }): JSX.Element | null {
  const bars = useMemo(
    () => barsIn(telling, scale, layout).map((bar) => ({ ...bar, from: Math.max(bar.from, layout.left) })),
    [telling, scale, layout],
  );
  const t = useWords();
  const { bar } = layout;
  const size = bar * 0.7;
  const text = t('story.time.locked');
  if (size < smallestText) return null;
  const room = textWidth(text, size) + 2.2 * size;
  return (
    <>
      {placeLocks(bars, breaksOf(scale, bar), marks, room, bar, until).map(({ lane, from }) => (
        <g key={`${lane} ${from}`} transform={`translate(${short(from + size * 0.5)} ${short(laneTop(layout, lane))})`}>
          <path className="time-padlock" transform={`scale(${short(bar) / 20})`} d={padlock} />
          <text className="time-locked" x={bar * 0.9} y={bar * 0.74} fontSize={size}>
            {text}
          </text>
        </g>
      ))}
    </>
  );
}
const padlock = 'M2 9h11v7.500h-11zM4.500 9v-2.500a3 3 0 0 1 6 0v2.500';
const smallestText = 10;

function Arrows({ telling, flights, scale, layout }: LanesProps): JSX.Element {
  const arrowOf = arrowsOn(telling.lanes, scale, layout);
  const [first, last] = scale.readable;
  const shown = flights.filter(({ at, sentAt }) => at >= first && sentAt <= last);
  const arrows = shown.map(arrowOf).filter(({ from, to }) => to[0] - from[0] >= shortestArrow);
  const size = layout.bar * 0.25;
  return (
    <>
      <g className="time-arrows" strokeWidth={Math.min(1, layout.pitch / 20)}>
        {[...arrowPaths(arrows, (arrow) => lineOf(arrow) + headOf(arrow, size))].map(([colour, d]) => (
          <path key={colour} stroke={colour} fill={colour} d={d} />
        ))}
      </g>
      <path
        className="time-cross"
        strokeWidth={1.5}
        d={shown
          .filter(({ lost }) => lost)
          .map(arrowOf)
          .map(({ to: [x, y] }) => `M${short(x - 3)} ${short(y - 3)}l6 6m0 -6l-6 6`)
          .join('')}
      />
    </>
  );
}
/** Where time is narrow, arrows would only be a smear. */
const shortestArrow = 3;

/** Disk writes as a dark foot. A write on a slow disk also says what is written. */
function Writes(props: LanesProps): JSX.Element {
  const t = useWords();
  const { telling, layout } = props;
  const { bar } = layout;
  const writes = telling.lanes.flatMap((lane, i) =>
    placeWrites(lane, i, props, (label) => t('story.time.writes', { label })),
  );
  const foot = bar * 0.16;
  return (
    <>
      <path
        className="time-write"
        d={writes
          .map(({ lane, from, to }) => roundedBar(from, laneTop(layout, lane) + bar - foot, to - from, foot))
          .join('')}
      />
      {writes.map(({ lane, from, text }) =>
        text === null ? null : (
          <text
            key={`${lane} ${from}`}
            className="time-writes"
            x={short(from + bar * 0.3)}
            y={short(laneTop(layout, lane) + bar * 0.62)}
            fontSize={writeType(layout)}
          >
            {text}
          </text>
        ),
      )}
    </>
  );
}
