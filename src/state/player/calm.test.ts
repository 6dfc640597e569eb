import { describe, expect, it } from 'vitest';
import { instant, stepIndex } from '../../engine/kernel/ids';
import { type Told, toldForMs, toldNext } from './calm';

const place = (step: number): Omit<Told, 'forMs'> => ({
  branches,
  branch: 0,
  playhead: instant(step * 10),
  step: stepIndex(step),
});
const branches: Told['branches'] = [];

/** The steps that lists show, in frames of 16 ms with the playhead at these positions. */
function told(steps: readonly number[]): readonly number[] {
  let last: Told | null = null;
  return steps.map((step) => {
    last = toldNext(last, place(step), 16);
    return last.step;
  });
}

describe('what lists show while the run plays', () => {
  it('changes at most eight times a second, and never shows a future step', () => {
    const steps = Array.from({ length: 60 }, (_, frame) => frame * 5);
    const shown = told(steps);
    expect(shown[0]).toBe(0);
    expect(new Set(shown).size).toBeLessThanOrEqual(1 + (60 * 16) / toldForMs);
    expect(new Set(shown).size).toBeGreaterThan(5);
    shown.forEach((step, frame) => {
      expect(step).toBeLessThanOrEqual(steps[frame] ?? 0);
    });
  });

  it('shows every step if the run is slow enough', () => {
    const steps = Array.from({ length: 60 }, (_, frame) => Math.floor(frame / 12));
    expect(told(steps)).toEqual(steps);
  });

  it('follows to another branch', () => {
    const first = toldNext(null, place(3), 16);
    const other = { ...place(3), branch: 1 };
    expect(toldNext({ ...first, forMs: toldForMs }, other, 16).branch).toBe(1);
  });
});
