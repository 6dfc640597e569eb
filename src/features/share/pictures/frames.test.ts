import { describe, expect, test } from 'vitest';
import { stepIndex } from '../../../engine/kernel/ids';
import { endOf, instantOf } from '../../../engine/runs/timeline';
import { lengthOf } from '../../../engine/story/reading';
import { playerOf } from '../../../state/player/player-fixture';
import { type FramePlan, frameMs, mostFrames, planFrames } from './frames';
import { handoutInput } from './picture-fixture';

const player = playerOf('---\nservers: 3\n---\nrun settled\n');
player.getState().toEnd();
const { run, trace, range } = handoutInput(player);
const last = range.to;
const plan = (from: number, to: number, speed = 1): FramePlan => planFrames(run, trace, { from, to }, speed);
const timeOf = (step: number): number => instantOf(trace, stepIndex(step));

describe('the frames of an animation', () => {
  test('go from just before the first step to the last, and never back', () => {
    const { instants } = plan(10, 30);
    expect([instants[0], instants.at(-1)]).toEqual([timeOf(9), timeOf(30)]);
    expect(instants).toEqual([...instants].sort((a, b) => a - b));
  });

  test('show a message for as long as the page does', () => {
    // Between two steps of an election messages fly; each takes about 900 ms of wall time.
    const { instants, delays } = plan(10, 30);
    expect(new Set(delays.slice(0, -1))).toEqual(new Set([frameMs]));
    expect(instants.length * frameMs).toBeGreaterThan(900);
    expect(instants.length * frameMs).toBeLessThan(20_000);
  });

  test('are half as many at twice the speed', () => {
    const [slow, fast] = [plan(0, last).instants.length, plan(0, last, 2).instants.length];
    expect(Math.abs(fast - slow / 2)).toBeLessThan(3);
  });

  test('are never more than make a file that can be sent, but leave as much time to read', () => {
    const { instants, delays } = plan(0, last, 0.02);
    expect(instants).toHaveLength(mostFrames);
    expect(delays.reduce((sum, delay) => sum + delay) / (lengthOf(run.reading) * 50_000)).toBeCloseTo(1, 1);
    expect(instants.at(-1)).toBe(endOf(trace));
  });

  test('of one step are at least two: before and after it', () => {
    const { instants } = plan(5, 5);
    expect(instants.length).toBeGreaterThanOrEqual(2);
    expect([instants[0], instants.at(-1)]).toEqual([timeOf(4), timeOf(5)]);
  });
});
