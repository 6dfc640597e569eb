import { firstIndex } from '../kernel/first-index';
import { type Instant, instant } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Trace } from '../kernel/trace';
import { at, slice } from '../kernel/vector';
import { chaptersOf } from './chapters';
import { type Interval, idleAbove, legsOfScene, roundsOf } from './pacing';
import type { Scene, Telling } from './telling';

/** Corresponding points: seconds of the reader, and instants of the run. Both only grow. */
export interface Scale {
  readonly seconds: readonly number[];
  readonly instants: readonly Instant[];
}

/**
 * The clock of the reader. Each sentence lasts as long as it takes to read it, so the run slows down, speeds up and skips
 * idle time. The time line uses the same scale, so that the playhead moves evenly.
 */
export interface Reading extends Scale {
  /** Idle time that the scale shortens, such as a silence of ten seconds. */
  readonly squeezed: readonly Interval[];
}

/** The clock of one run. A sentence stays longer if its heartbeats and waits need more time than its words. */
export interface PacedReading extends Reading {
  /** The clock of somebody who only watches the heartbeats and the waits. */
  readonly watching: Scale;
  /** The waits whose heartbeats pass too quickly to draw them. */
  readonly rushes: readonly Interval[];
}

export const usualLatency = ({ setup: { timing } }: Trace<ProtocolTypes>): number =>
  Math.max((timing.latency[0] + timing.latency[1]) / 2, 1);

/** Seconds to read a claim with its reason. */
export type ReadingTime = (scene: Scene) => number;

/** How long the run rests at the end of a chapter, in seconds. */
const restAfterChapter = 0.8;

/** Maps the time of the reader to the time of the run, up to its last known instant. `usual` is a normal latency. */
export function readingOf(telling: Telling, end: Instant, usual: number, timeOf: ReadingTime): PacedReading {
  const chapters = chaptersOf(telling.scenes);
  const lastOfChapter = new Set(chapters.map(({ scenes }) => scenes.at(-1)));
  const beats = [...slice(telling.beats)];
  const rounds = roundsOf(slice(telling.pulses), usual);
  const [seconds, watched] = [[0], [0]];
  const instants = [at(telling.scenes, 0)?.at ?? instant(0)];
  const [squeezed, rushes]: [Interval[], Interval[]] = [[], []];
  let beat = 0;
  for (const [i, scene] of [...slice(telling.scenes)].entries()) {
    const until = at(telling.scenes, i + 1)?.at ?? end;
    const knots: Instant[] = [];
    for (; beat < beats.length && (beats[beat] as Instant) <= until; beat++)
      if ((beats[beat] as Instant) > scene.at) knots.push(beats[beat] as Instant);
    if (knots.at(-1) !== until) knots.push(until);
    const wholeSeconds = timeOf(scene) + (lastOfChapter.has(scene) ? restAfterChapter : 0);
    const gaps = knots.map((to, k) => ({ from: knots[k - 1] ?? scene.at, to }));
    squeezed.push(...gaps.filter(({ from, to }) => to - from > idleAbove * usual));
    const ofGaps = sharedOut(wholeSeconds, gaps, usual);
    for (const [k, legs] of legsOfScene(gaps, rounds, usual).entries()) {
      const ofLegs = sharedOut(ofGaps[k] ?? 0, legs, usual);
      for (const [l, { from, to, kind, least }] of legs.entries()) {
        seconds.push((seconds.at(-1) ?? 0) + Math.max(least, ofLegs[l] ?? 0));
        watched.push((watched.at(-1) ?? 0) + least);
        instants.push(to);
        if (kind === 'rush') rushes.push({ from, to });
      }
    }
  }
  return { seconds, instants, squeezed, rushes, watching: { seconds: watched, instants } };
}

function sharedOut(seconds: number, parts: readonly Interval[], usual: number): readonly number[] {
  const weights = parts.map(({ from, to }) => weightOf((to - from) / usual));
  const whole = weights.reduce((sum, weight) => sum + weight, 0);
  return weights.map((weight) => (whole === 0 ? 0 : (seconds * weight) / whole));
}

/** Long gaps grow slowly, so that idle time cannot push everything else aside. */
const weightOf = (gap: number): number => (gap <= 2 ? gap : 2 + Math.log(gap / 2));

/** The whole length in seconds. */
export const lengthOf = ({ seconds }: Scale): number => seconds.at(-1) ?? 0;

export const instantAt = ({ seconds, instants }: Scale, second: number): number => between(seconds, instants, second);
export const secondAt = ({ seconds, instants }: Scale, when: number): number => between(instants, seconds, when);

/** Interpolates linearly. Outside the known range it returns the nearest end. */
export function between(from: readonly number[], to: readonly number[], value: number): number {
  const next = firstIndex(from, (number) => number > value);
  if (next === 0) return to[0] ?? 0;
  if (next >= from.length) return to.at(-1) ?? 0;
  const [a = 0, b = 0, c = 0, d = 0] = [from[next - 1], from[next], to[next - 1], to[next]];
  return c + ((value - a) / (b - a)) * (d - c);
}
