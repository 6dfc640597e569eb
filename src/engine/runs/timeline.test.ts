import { describe, expect, it } from 'vitest';
import { instant, stepIndex } from '../kernel/ids';
import { vectorOf } from '../kernel/vector';
import type { AnyTrace } from './any-trace';
import { beforeFirst, endOf, instantOf, lastStep, stepAt } from './timeline';

/** The parts of a trace that a timeline reads. */
const trace = {
  steps: vectorOf([10, 20, 30].map((at, index) => ({ index, at: instant(at) }))),
} as unknown as AnyTrace;
const nothing = { steps: vectorOf([]) } as unknown as AnyTrace;

describe('the timeline', () => {
  it('finds the last step at or before an instant', () => {
    expect([0, 9, 10, 19, 20, 30, 99].map((when) => stepAt(trace, instant(when)))).toEqual([-1, -1, 0, 0, 1, 2, 2]);
  });

  it('knows when a step happens, and where the run begins and ends', () => {
    expect(instantOf(trace, stepIndex(1))).toBe(20);
    expect(instantOf(trace, beforeFirst)).toBe(0);
    expect([endOf(trace), lastStep(trace)]).toEqual([30, 2]);
    expect([endOf(nothing), lastStep(nothing)]).toEqual([0, -1]);
  });
});
