import { describe, expect, it } from 'vitest';
import { instant, stepIndex } from '../../../engine/kernel/ids';
import type { Chapter } from '../../../engine/story/chapters';
import { claim } from '../../../protocols/shared/story';
import { instantUnder, positionOf, readablePart, sharedPart, timeScale } from './time-scale';

const line = { left: 100, right: 1300 };

/** A run of chapters with this many seconds each. Each second of the reader is one microsecond. */
function runOf(...lengths: readonly number[]) {
  const starts = lengths.map((_, i) => lengths.slice(0, i).reduce((sum, length) => sum + length, 0));
  const end = lengths.reduce((sum, length) => sum + length, 0);
  const says = { id: 'story.plain', values: {} };
  const chapters = lengths.map((length, i): Chapter => {
    const first = starts[i] ?? 0;
    const scenes = Array.from({ length }, (_, k) => ({
      ...{ step: stepIndex(first + k), at: instant(first + k), claim: claim('step', says, 1) },
    }));
    return { title: says, scenes };
  });
  return { chapters, reading: { seconds: [0, end], instants: [instant(0), instant(end)], squeezed: [] } };
}

describe('the scale of the time line', () => {
  it('shows a short run evenly from edge to edge', () => {
    const run = runOf(10, 20, 10);
    const scale = timeScale(run.reading, readablePart(run, 35, line), line);
    expect([0, 10, 40].map((when) => positionOf(scale, when))).toEqual([100, 400, 1300]);
  });

  it('keeps the present chapter and the one before it wide in a long run', () => {
    const run = runOf(...Array.from({ length: 30 }, () => 20));
    const scale = timeScale(run.reading, readablePart(run, 410, line), line);
    const widthOf = (chapter: number): number => positionOf(scale, 20 * chapter + 20) - positionOf(scale, 20 * chapter);
    expect(widthOf(20)).toBeGreaterThan(200);
    expect(widthOf(19)).toBeGreaterThan(200);
    expect(widthOf(2)).toBeLessThan(10);
    expect(positionOf(scale, 600)).toBe(1300);
  });

  it('keeps the first chapters of two runs wide at their end, also on half a projector', () => {
    const run = runOf(10, 30, 40, 40, 40);
    const scale = timeScale(run.reading, sharedPart(run, 160), { left: 0, right: 320 });
    expect(positionOf(scale, 40)).toBe(80);
  });

  it('divides a chapter that is too long for the line', () => {
    const run = runOf(500);
    const [from, to] = readablePart(run, 250, line);
    expect(from).toBeLessThan(250);
    expect(to).toBeGreaterThan(250);
    expect(to - from).toBeLessThan(100);
  });

  it('finds the instant under the pointer', () => {
    const run = runOf(...Array.from({ length: 30 }, () => 20));
    const scale = timeScale(run.reading, readablePart(run, 410, line), line);
    for (const when of [0, 7, 390, 410, 599, 600]) expect(instantUnder(scale, positionOf(scale, when))).toBe(when);
  });
});
