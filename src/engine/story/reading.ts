import { type Instant, instant } from '../kernel/ids';
import { at, slice } from '../kernel/vector';
import { chaptersOf } from './chapters';
import type { Scene, Telling } from './telling';

/**
 * The clock of the reader. Each sentence lasts as long as it takes to read it, so the run slows down, speeds up and skips
 * idle time. The time line uses the same scale, so that the playhead moves evenly.
 */
export interface Reading {
  /** Corresponding points: seconds of the reader, and instants of the run. Both only grow. */
  readonly seconds: readonly number[];
  readonly instants: readonly Instant[];
  /** Idle time that the scale shortens, such as a silence of ten seconds. */
  readonly squeezed: readonly { readonly from: Instant; readonly to: Instant }[];
}

/** Seconds to read a claim with its reason. */
export type ReadingTime = (scene: Scene) => number;

/** How long the run rests at the end of a chapter, in seconds. */
const restAfterChapter = 0.8;

/** Maps the time of the reader to the time of the run, up to its last known instant. `usual` is a normal latency. */
export function readingOf(telling: Telling, end: Instant, usual: number, timeOf: ReadingTime): Reading {
  const chapters = chaptersOf(telling.scenes);
  const lastOfChapter = new Set(chapters.map(({ scenes }) => scenes.at(-1)));
  const beats = [...slice(telling.beats)];
  const seconds = [0];
  const instants = [at(telling.scenes, 0)?.at ?? instant(0)];
  const squeezed: { from: Instant; to: Instant }[] = [];
  let beat = 0;
  for (const [i, scene] of [...slice(telling.scenes)].entries()) {
    const until = at(telling.scenes, i + 1)?.at ?? end;
    const knots: Instant[] = [];
    for (; beat < beats.length && (beats[beat] as Instant) <= until; beat++)
      if ((beats[beat] as Instant) > scene.at) knots.push(beats[beat] as Instant);
    if (knots.at(-1) !== until) knots.push(until);
    const wholeSeconds = timeOf(scene) + (lastOfChapter.has(scene) ? restAfterChapter : 0);
    let before = scene.at;
    const weights = knots.map((knot) => {
      const gap = knot - before;
      if (gap > squeezeAbove * usual) squeezed.push({ from: before, to: knot });
      before = knot;
      return weightOf(gap / usual);
    });
    const whole = weights.reduce((sum, weight) => sum + weight, 0);
    let read = seconds.at(-1) ?? 0;
    for (const [k, knot] of knots.entries()) {
      read += whole === 0 ? 0 : (wholeSeconds * (weights[k] ?? 0)) / whole;
      seconds.push(read);
      instants.push(knot);
    }
  }
  return { seconds, instants, squeezed };
}

/** A gap of more than this many latencies is idle time. */
const squeezeAbove = 8;
/** Long gaps grow slowly, so that idle time cannot push everything else aside. */
const weightOf = (gap: number): number => (gap <= 2 ? gap : 2 + Math.log(gap / 2));

/** The whole length in seconds. */
export const lengthOf = ({ seconds }: Reading): number => seconds.at(-1) ?? 0;

export const instantAt = ({ seconds, instants }: Reading, second: number): number => between(seconds, instants, second);
export const secondAt = ({ seconds, instants }: Reading, when: number): number => between(instants, seconds, when);

/** Interpolates linearly. Outside the known range it returns the nearest end. */
export function between(from: readonly number[], to: readonly number[], value: number): number {
  const next = firstAbove(from, value);
  if (next === 0) return to[0] ?? 0;
  if (next >= from.length) return to.at(-1) ?? 0;
  const [a = 0, b = 0, c = 0, d = 0] = [from[next - 1], from[next], to[next - 1], to[next]];
  return c + ((value - a) / (b - a)) * (d - c);
}

/** The first position with a greater number. */
function firstAbove(numbers: readonly number[], value: number): number {
  let low = 0;
  let high = numbers.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((numbers[middle] ?? 0) > value) high = middle;
    else low = middle + 1;
  }
  return low;
}
