import { describe, expect, it } from 'vitest';
import { instant, stepIndex } from '../../engine/kernel/ids';
import type { ThrottledPosition } from './contract';
import { throttle, throttleMs } from './position';

const place = (step: number): Omit<ThrottledPosition, 'ageMs'> => ({
  branches,
  branch: 0,
  playhead: instant(step * 10),
  step: stepIndex(step),
});
const branches: ThrottledPosition['branches'] = [];

/** The steps that lists show, in frames of 16 ms with the playhead at these positions. */
function throttledSteps(steps: readonly number[]): readonly number[] {
  let last: ThrottledPosition | null = null;
  return steps.map((step) => {
    last = throttle(last, place(step), 16);
    return last.step;
  });
}

describe('what lists show while the run plays', () => {
  it('changes at most eight times a second, and never shows a future step', () => {
    const steps = Array.from({ length: 60 }, (_, frame) => frame * 5);
    const shown = throttledSteps(steps);
    expect(shown[0]).toBe(0);
    expect(new Set(shown).size).toBeLessThanOrEqual(1 + (60 * 16) / throttleMs);
    expect(new Set(shown).size).toBeGreaterThan(5);
    shown.forEach((step, frame) => {
      expect(step).toBeLessThanOrEqual(steps[frame] ?? 0);
    });
  });

  it('shows every step if the run is slow enough', () => {
    const steps = Array.from({ length: 60 }, (_, frame) => Math.floor(frame / 12));
    expect(throttledSteps(steps)).toEqual(steps);
  });

  it('follows to another branch', () => {
    const first = throttle(null, place(3), 16);
    const other = { ...place(3), branch: 1 };
    expect(throttle({ ...first, ageMs: throttleMs }, other, 16).branch).toBe(1);
  });
});
