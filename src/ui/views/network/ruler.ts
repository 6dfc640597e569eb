import { type ScaleLogarithmic, scaleLog } from 'd3-scale';
import type { Ends } from '../../../engine/contract/time-settings';
import { inMs, type Slider, withEnd } from './sliders';

/** From milliseconds to a share of the ruler's width. */
export type Ruler = ScaleLogarithmic<number, number>;

const [shortestMs, longestMs] = [0.5, 60_000];

/** It reaches from half a millisecond to a minute, or to the longest time of these sliders. Shorter times are at its left end. */
export const rulerOf = (sliders: readonly Slider[]): Ruler =>
  scaleLog([shortestMs, Math.max(longestMs, ...sliders.map((slider) => inMs(slider)[1]))], [0, 1]).clamp(true);

export interface Tick {
  readonly ms: number;
  /** A power of ten, which gets a label. */
  readonly isMajor: boolean;
}

export const ticksOf = (ruler: Ruler): readonly Tick[] =>
  ruler.ticks(20).map((ms) => ({ ms, isMajor: Number.isInteger(Math.log10(ms)) }));

/** The part of a slider that moves. A single value moves as `both`. */
export type Grip = 'low' | 'high' | 'both';

/** Round numbers that are about equally far apart on the ruler. */
const digits = [10, 12, 15, 18, 20, 25, 30, 35, 40, 50, 60, 70, 80, 90];
const roundValues = Array.from({ length: 9 }, (_, power) => digits.map((each) => (each * 10 ** power) / 100)).flat();

/** The values at which a slider can stop, in its own unit. */
function stopsOf({ limits: { from, to, isWhole }, msPerUnit }: Slider, ruler: Ruler): readonly number[] {
  const [first = 0, last = 0] = ruler.domain().map((ms) => ms / msPerUnit);
  return roundValues.filter(
    (value) => value >= Math.max(from, first) && value <= Math.min(to, last) && (!isWhole || Number.isInteger(value)),
  );
}

const nearest = (stops: readonly number[], wanted: number): number =>
  stops.reduce((best, stop) => (distance(stop, wanted) < distance(best, wanted) ? stop : best), stops[0] ?? wanted);

const distance = (a: number, b: number): number => Math.abs(Math.log(a / b));

export const endOf = ([low, high]: Ends, grip: Grip): number => (grip === 'high' ? high : low);

export interface Move {
  readonly value: Ends;
  /** The id of a text that says why it has stopped early, or null. */
  readonly conflict: string | null;
}

/**
 * Moves a grip as near to `wanted` as the limits and the other settings allow. `both` keeps the ratio of the ends.
 * The slider has the value from before the move.
 */
export function moved(slider: Slider, grip: Grip, wanted: number, ruler: Ruler): Move {
  const [low, high] = slider.value;
  const stops = stopsOf(slider, ruler);
  const valueAt = (stop: number): Ends => {
    if (grip !== 'both') return withEnd(slider, grip, stop);
    if (stop === low) return slider.value;
    return [stop, low === high ? stop : Math.max(stop, nearest(stops, (stop * high) / Math.max(low, shortestMs)))];
  };
  // The old value counts as a stop, so that the user can return to it.
  const all = [endOf(slider.value, grip), ...stops];
  const allowed = all.filter((stop, i) => i === 0 || slider.conflict(valueAt(stop)) === null);
  return { value: valueAt(nearest(allowed, wanted)), conflict: slider.conflict(valueAt(nearest(all, wanted))) };
}

/** Where a key wants to move a grip. Null for other keys. The page keys belong to a speaker's clicker. */
export function wantedByKey(slider: Slider, grip: Grip, key: string, ruler: Ruler): number | null {
  const [now, stops] = [endOf(slider.value, grip), stopsOf(slider, ruler)];
  const above = stops.find((stop) => stop > now) ?? now;
  const below = stops.findLast((stop) => stop < now) ?? now;
  const wanted: Readonly<Record<string, number | undefined>> = {
    ArrowRight: above,
    ArrowUp: above,
    ArrowLeft: below,
    ArrowDown: below,
    Home: stops[0],
    End: stops.at(-1),
  };
  return wanted[key] ?? null;
}
