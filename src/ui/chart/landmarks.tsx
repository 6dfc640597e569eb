import { type JSX, type KeyboardEvent, useEffect, useRef } from 'react';
import type { ChartDot } from '../../engine/experiments/chart-data';
import { useWords } from '../../engine/i18n/use-words';
import { indexAfterKey } from '../controls/roving';
import { type ChartLayout, isSameDot, type PlacedLane } from './chart-layout';

interface LandmarksProps {
  readonly layout: ChartLayout;
  readonly watched: ChartDot | null;
  choose(dot: ChartDot): void;
  point(dot: ChartDot | null): void;
}

/** The buttons on the few dots that the keyboard reaches. Each lane is one stop of Tab, and the arrow keys move among them. */
export function Landmarks({ layout, ...rest }: LandmarksProps): JSX.Element {
  return (
    <div className="dot-chart-landmarks">
      {layout.lanes.map(
        (placed) => placed.dots.length > 0 && <LaneButtons key={placed.lane.id} placed={placed} {...rest} />,
      )}
    </div>
  );
}

type LaneButtonsProps = Omit<LandmarksProps, 'layout'> & { readonly placed: PlacedLane };

function LaneButtons({ placed: { lane, dots }, watched, choose, point }: LaneButtonsProps): JSX.Element {
  const t = useWords();
  const toolbar = useRef<HTMLDivElement>(null);
  const placeOf = (wanted: ChartDot | null) => dots.find(({ dot }) => isSameDot(dot, wanted));
  const named = lane.landmarks.map(({ name, dot }) => ({ name: t(name), dot }));
  const own = placeOf(watched)?.dot;
  const isExtra = own !== undefined && !named.some(({ dot }) => isSameDot(dot, own));
  const all = isExtra ? [...named, { name: t('experiments.chart.watched'), dot: own }] : named;
  const watchedAt = all.findLastIndex(({ dot }) => isSameDot(dot, watched));
  const hasWatched = watchedAt >= 0;
  useEffect(() => {
    if (hasWatched) toolbar.current?.querySelector<HTMLElement>('[data-watched]')?.focus();
  }, [hasWatched]);
  return (
    <div ref={toolbar} role="toolbar" aria-label={t(lane.label)} onKeyDown={moveFocus}>
      {all.map(({ name, dot }, i) => (
        <button
          // biome-ignore lint/suspicious/noArrayIndexKey: the button of the median keeps the focus while its dot changes
          key={i}
          type="button"
          tabIndex={i === Math.max(0, watchedAt) ? 0 : -1}
          aria-label={t('experiments.chart.watch', { lane: t(lane.label), name, value: t(dot.text) })}
          data-watched={i === watchedAt || undefined}
          style={{ left: placeOf(dot)?.x, top: placeOf(dot)?.y }}
          onFocus={() => point(dot)}
          onBlur={() => point(null)}
          onClick={() => choose(dot)}
        />
      ))}
    </div>
  );
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const lane = event.currentTarget;
  const buttons = [...lane.children];
  const index = buttons.findIndex((button) => button.matches(':focus'));
  const other = { ArrowUp: lane.previousElementSibling, ArrowDown: lane.nextElementSibling }[event.key];
  const goal = other
    ? (other.children[index] ?? other.lastElementChild)
    : buttons[indexAfterKey(event, { index, count: buttons.length }) ?? -1];
  if (!(goal instanceof HTMLElement)) return;
  event.preventDefault();
  event.stopPropagation();
  goal.focus();
}
