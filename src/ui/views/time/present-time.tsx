import { select } from 'd3-selection';
import { type JSX, type ReactNode, useRef } from 'react';
import type { Instant } from '../../../engine/kernel/ids';
import { currentTrace } from '../../../engine/runs/selectors';
import { instantOf } from '../../../engine/runs/timeline';
import type { Flight } from '../../../engine/story/telling';
import { textWidth } from '../../../engine/text/text-width';
import type { ToldRun } from '../../../state/player/story/told-run';
import { usePlayer } from '../../../state/player/use-player';
import { useScene } from '../../layout/use-story';
import { arrowPaths, arrowsOn, clearFlights, headOf, lineOf } from './arrows';
import { roundedBar, short } from './lanes';
import { MarkSign } from './mark-sign';
import { NewBars } from './new-bars';
import { type LanesProps, Locks } from './past-time';
import { SpokenLanes } from './spoken-lanes';
import { laneTop } from './time-layout';
import { positionOf } from './time-scale';
import { TimeSlider } from './time-slider';
import { usePlayhead } from './use-playhead';

interface PresentProps extends LanesProps {
  readonly chapters: ToldRun['chapters'];
  /** Called when the user starts and stops dragging. */
  readonly hold: (isHeld: boolean) => void;
  /** Shown in the empty future. */
  readonly hint?: string;
  /** Shown above the lanes. */
  readonly children?: ReactNode;
}

/** What changes with each step, and the playhead, which moves with each frame. */
export function PresentTime({ hold, chapters, hint, children, ...lanes }: PresentProps): JSX.Element {
  const now = usePlayer((state) => instantOf(currentTrace(state), state.step));
  const picture = useRef<SVGSVGElement>(null);
  const { scale, layout, marks } = lanes;
  const { top, bottom, width, left, right, bar } = layout;
  const moveTo = (when: number): string => `translate(${short(positionOf(scale, when))} 0)`;
  usePlayhead((when) => {
    const moving = select(picture.current).selectAll('.time-moves');
    // Writing the same value again would paint the time line again.
    if (moving.attr('transform') !== moveTo(when)) moving.attr('transform', moveTo(when));
  });
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG cannot be a fieldset.
    <svg role="group" ref={picture} className="story-time" viewBox={`0 0 ${width} ${bottom}`} data-testid="story-time">
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it takes the focus, and its labels mean nothing without their lanes */}
      <g aria-hidden="true">
        <Within layout={layout}>
          <PresentArrows {...lanes} chapters={chapters} now={now} />
          <Locks {...lanes} until={positionOf(scale, now)} />
        </Within>
        <g className="time-moves" transform={moveTo(now)}>
          <rect className="time-ground" y={layout.firstLane - 2} width={width} height={bottom - layout.firstLane + 2} />
          <path
            className="time-future"
            d={lanes.telling.lanes
              .map((_, i) => roundedBar(2, laneTop(layout, i) + bar * 0.1, right - left, bar * 0.8))
              .join('')}
          />
          {hint && <Hint text={hint} layout={layout} room={right - positionOf(scale, now)} />}
        </g>
        <rect
          className="time-ground"
          x={right}
          y={layout.firstLane - 2}
          width={width - right}
          height={bottom - layout.firstLane + 2}
        />
        <NewBars {...lanes} />
        <g className="time-moves" transform={moveTo(now)}>
          <path
            className="time-playhead"
            d={`M0 ${top + 10}V${laneTop(layout, lanes.telling.lanes.length - 1) + bar + 4}`}
          />
          <circle className="time-knob" cy={top + 11} r={9} />
        </g>
        {marks.map((mark) =>
          mark.at <= now ? <MarkSign key={`${mark.lane} ${mark.x}`} mark={mark} layout={layout} /> : null,
        )}
      </g>
      {children}
      <SpokenLanes {...lanes} />
      <TimeSlider scale={scale} layout={layout} hold={hold} />
    </svg>
  );
}

interface HintProps extends Pick<LanesProps, 'layout'> {
  readonly text: string;
  readonly room: number;
}

function Hint({ text, layout, room }: HintProps): JSX.Element | null {
  const size = layout.type.period;
  const lines = text.split('\n');
  return lines.every((line) => room > textWidth(line, size) + 2 * size) ? (
    <text className="time-periods" fontSize={size}>
      {lines.map((line, i) => (
        <tspan key={line} x={size} y={laneTop(layout, i + 1) + layout.bar / 2 + size * 0.35}>
          {line}
        </tspan>
      ))}
    </text>
  ) : null;
}

/** Cuts off what lies outside the lanes. */
export const Within = ({
  layout,
  children,
}: Pick<LanesProps, 'layout'> & { readonly children: ReactNode }): JSX.Element => {
  const { left, right, top, bottom } = layout;
  const [width, height] = [right - left, bottom - top];
  return (
    // biome-ignore lint/a11y/noSvgWithoutTitle: it is a part of a picture
    <svg {...{ x: left, y: top, width, height }} viewBox={`${left} ${top} ${width} ${height}`}>
      {children}
    </svg>
  );
};

interface PresentArrowsProps extends LanesProps, Pick<PresentProps, 'chapters'> {
  readonly now: Instant;
}

function PresentArrows({ chapters, now, ...lanes }: PresentArrowsProps): JSX.Element | null {
  const scene = useScene();
  if (scene === null) return null;
  const since = chapters.findLast(({ scenes }) => (scenes[0]?.at ?? 0) <= scene.at)?.scenes[0]?.at ?? scene.at;
  return <ClearArrows {...lanes} clear={clearFlights(lanes.flights, scene, { since, now })} now={now} />;
}

interface ClearArrowsProps extends Pick<LanesProps, 'telling' | 'scale' | 'layout'> {
  readonly clear: readonly Flight[];
  readonly now: number;
}

/** Messages that the reader should notice. They are bold if they have changed something. */
export function ClearArrows({ clear, now, telling, scale, layout }: ClearArrowsProps): JSX.Element {
  const arrowOf = arrowsOn(telling.lanes, scale, layout);
  const isBold = ({ changed, at }: Flight): boolean => changed && at <= now;
  const bold = clear.filter(isBold).map(arrowOf);
  const thin = clear.filter((flight) => !isBold(flight)).map(arrowOf);
  const size = Math.max(4, layout.bar * 0.38);
  return (
    <>
      {[...arrowPaths(thin, lineOf)].map(([colour, d]) => (
        <path key={colour} className="time-thin" stroke={colour} d={d} />
      ))}
      {/* Otherwise an arrow would vanish on a lane of its own colour. */}
      <path stroke="var(--ground)" strokeWidth={4.4} d={bold.map(lineOf).join('')} />
      {[...arrowPaths(bold, (arrow) => lineOf(arrow) + headOf(arrow, size))].map(([colour, d]) => (
        <path key={colour} className="time-bold" stroke={colour} fill={colour} d={d} />
      ))}
    </>
  );
}
