import { at, lowerBound, type Vector } from '../../../engine/kernel/vector';
import type { Period } from '../../../engine/story/telling';
import { textWidth } from '../../../engine/text/text-width';
import type { TimeLayout } from './time-layout';
import { positionOf, type TimeScale } from './time-scale';

/** The name of a period above the lanes, and how long it took if there is room. */
export interface PeriodLabel {
  readonly x: number;
  readonly width: number;
  readonly name: string;
  readonly lasted: string | null;
}

export interface PeriodPlaces {
  readonly scale: TimeScale;
  readonly layout: TimeLayout;
  readonly words: {
    readonly nameOf: (period: Period) => string;
    readonly lasted: (microseconds: number) => string;
    readonly soFar: (microseconds: number) => string;
  };
}

/** Between two labels, and between a label and the playhead. */
const space = 14;

/** The position of the present period, or -1 before the first. */
export const periodAt = (periods: Vector<Period>, now: number): number =>
  lowerBound(periods, (period) => period.at > now) - 1;

/** Whether the label of a period has room right of the playhead until it fits between the beginning and the playhead. */
function canWait(period: Period, { scale, layout: { type, right }, words }: PeriodPlaces): boolean {
  const widest = textWidth(words.nameOf(period), type.period, true) + durationWidth(words.soFar(888_000), type.period);
  return positionOf(scale, period.at) + 2 * (widest + space) < right;
}

/**
 * The label of the present period. While the period is shorter than its label, it waits right of the playhead: on the left it
 * would seem to name the period before. Near an edge it has room on one side only. On a phone, a long one has room nowhere, so
 * only its name appears.
 */
export function presentLabel(period: Period, now: number, places: PeriodPlaces): PeriodLabel {
  const { scale, layout, words } = places;
  const { type, firstLabel, right } = layout;
  const playhead = positionOf(scale, now);
  const name = words.nameOf(period);
  const start = Math.max(firstLabel, positionOf(scale, period.at));
  const earliest = canWait(period, places) ? start : firstLabel;
  const place = (lasted: string) => {
    const width = textWidth(name, type.period, true) + (lasted === '' ? 0 : durationWidth(lasted, type.duration));
    const before = Math.min(start, playhead - space - width);
    return { x: before >= earliest ? before : Math.max(firstLabel, playhead + space), width, name, lasted };
  };
  const whole = place(period.name.isUntimed ? '' : words.soFar(now - period.at));
  const after = { ...place(''), x: Math.max(firstLabel, playhead + space) };
  // On the left, most of it would stand above the period before.
  if (whole.x + whole.width / 2 < positionOf(scale, period.at) && after.x + after.width <= right) return after;
  if (whole.x + whole.width <= right) return whole;
  const bare = place('');
  // Crossing the playhead is better than losing its end.
  return bare.x + bare.width <= layout.width ? bare : { ...bare, x: Math.max(firstLabel, right - bare.width) };
}

/** The labels of earlier periods that have room, from right to left. */
export function pastLabels(periods: Vector<Period>, now: number, places: PeriodPlaces): readonly PeriodLabel[] {
  const { scale, layout } = places;
  const { firstLabel } = layout;
  const period = at(periods, periodAt(periods, now));
  if (period === undefined) return [];
  const present = presentLabel(period, now, places);
  // A label that cannot wait jumps from the right of the playhead to the left edge as soon as it has room there.
  const isAfter = present.x > positionOf(scale, now) && !canWait(period, places);
  const labels = labelsUntil(
    period.at,
    periods,
    (isAfter ? firstLabel : Math.min(present.x, positionOf(scale, period.at))) - space,
    places,
  );
  return labels.filter((_, i) => labels.slice(0, i + 1).some(({ name }) => name !== present.name));
}

/** The labels of the periods before an instant that have room left of a position. */
export function labelsUntil(
  end: number,
  periods: Vector<Period>,
  position: number,
  { scale, layout, words }: PeriodPlaces,
): readonly PeriodLabel[] {
  const { type, firstLabel } = layout;
  const labels: PeriodLabel[] = [];
  let [free, until] = [position, end];
  for (let i = lowerBound(periods, ({ at }) => at >= end) - 1; i >= 0 && free > firstLabel; i--) {
    const period = at(periods, i);
    if (period === undefined) break;
    const x = Math.max(firstLabel, positionOf(scale, period.at));
    const room = Math.min(free, positionOf(scale, until)) - x;
    const [name, lasted] = [words.nameOf(period), words.lasted(until - period.at)];
    until = period.at;
    const width = textWidth(name, type.period);
    const wholeWidth = width + durationWidth(lasted, type.duration);
    if (width > room) continue;
    // Between two periods with the same name, a short one can lack room. Then the name alone says nothing new.
    if (labels.at(-1)?.name === name && labels.at(-1)?.lasted === null) labels.pop();
    const isNameOnly = period.name.isUntimed || wholeWidth > room;
    labels.push(isNameOnly ? { x, width, name, lasted: null } : { x, width: wholeWidth, name, lasted });
    free = x - space;
  }
  return labels;
}

const durationWidth = (text: string, size: number): number => textWidth(text, size) + 0.4 * size;
