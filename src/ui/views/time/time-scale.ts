import { type Instant, instant } from '../../../engine/kernel/ids';
import { between, instantAt, lengthOf, type Reading, secondAt } from '../../../engine/story/reading';
import type { ToldRun } from '../../../state/player/story/told-run';

/** Maps the run to the width of the time line. Corresponding points: seconds of the reader, and positions. */
export interface TimeScale {
  readonly reading: Reading;
  readonly seconds: readonly number[];
  readonly positions: readonly number[];
  /** Before and after these instants, time is too narrow for marks and arrows. */
  readonly readable: readonly [Instant, Instant];
}

export const positionOf = ({ reading, seconds, positions }: TimeScale, when: number): number =>
  between(seconds, positions, secondAt(reading, when));

export const instantUnder = ({ reading, seconds, positions }: TimeScale, position: number): Instant =>
  instant(Math.round(instantAt(reading, between(positions, seconds, position))));

/** A second of the reader gets at least this width near the playhead. */
const leastWidth = 13;
/** The part of the width for everything before, and for everything after, the readable chapters. */
const marginShare = 0.08;

interface Extent {
  readonly left: number;
  readonly right: number;
}

export function timeScale(reading: Reading, [from, to]: readonly [number, number], { left, right }: Extent): TimeScale {
  const length = lengthOf(reading);
  const narrow = (seconds: number): number => Math.min(seconds * leastWidth, marginShare * (right - left));
  return {
    reading,
    seconds: [0, from, to, length],
    positions: [left, left + narrow(from), right - narrow(length - to), right],
    readable: [instant(instantAt(reading, from)), instant(instantAt(reading, to))],
  };
}

type Run = Pick<ToldRun, 'reading' | 'chapters'>;

/**
 * The seconds that the time line shows at a readable size: the whole run if it fits. Otherwise the chapter at this
 * second, the one before it, and others that have room.
 */
export function readablePart(run: Run, second: number, { left, right }: Extent): readonly [number, number] {
  const length = lengthOf(run.reading);
  if (length * leastWidth <= right - left) return [0, length];
  const room = ((right - left) * (1 - 2 * marginShare)) / leastWidth;
  const starts = partsOf(run, room / 2);
  const startOf = (part: number): number => starts[part] ?? length;
  const fits = (first: number, end: number): boolean => startOf(end) - startOf(first) <= room;
  const present = starts.findLastIndex((start) => start <= second);
  let first = Math.max(0, present - 1);
  let end = present + 1;
  while (first > 0 && fits(first - 1, end)) first--;
  while (end < starts.length && fits(first, end + 1)) end++;
  return [startOf(first), startOf(end)];
}

/**
 * The same for two runs that share a scale. Each has half the width, and their clock has the sentences of both. By their real width, a
 * single chapter would fill the line, and push aside the events that made the runs differ. So they show as much as two whole lines.
 */
export const sharedPart = (run: Run, second: number): readonly [number, number] =>
  readablePart(run, second, { left: 0, right: 2 * wholeLine });
const wholeLine = 1300;

/** The seconds at which the chapters begin. A long chapter has several parts. */
function partsOf({ reading, chapters }: Run, longest: number): readonly number[] {
  const starts = [0];
  for (const { scenes } of chapters)
    for (const [i, { at }] of scenes.entries()) {
      const start = secondAt(reading, at);
      const part = start - (starts.at(-1) ?? 0);
      if (part > 0 && (i === 0 || part > longest)) starts.push(start);
    }
  return starts;
}
