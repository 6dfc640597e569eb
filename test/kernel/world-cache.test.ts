import { describe, expect, it } from 'vitest';
import { repeatStep, worldAfter, worldAt } from '../../src/engine/kernel/run';
import { at } from '../../src/engine/kernel/vector';
import { cachedStep, withoutWorldCache } from '../../src/engine/kernel/world-cache';
import { handlingsFrom } from '../../src/engine/story/handling';
import { played } from '../scenarios/random-play';

const runOf = (seed) => played(`servers: 3\nseed: ${seed}`).trace;

describe('the cache of worlds', () => {
  it('spares a replay right after the simulation', () => {
    const trace = runOf(1);
    const withoutMachines = { ...trace, protocol: null };
    const world = worldAfter(withoutMachines, worldAt(withoutMachines, 19), at(trace.steps, 20));
    expect(world).toEqual(withoutWorldCache(() => worldAt(trace, 20)));
  });

  it('never returns the world of another run', () => {
    const trace = runOf(1);
    runOf(2);
    expect(worldAt(trace, 20).setup.seed).toBe(1);
  });

  it('stays off until the outermost bulk work has ended', () => {
    const trace = withoutWorldCache(() => {
      withoutWorldCache(() => null);
      const run = runOf(1);
      expect(cachedStep(run.setup, at(run.steps, 20))).toBeNull();
      return run;
    });
    expect(cachedStep(trace.setup, at(runOf(1).steps, 20))).not.toBeNull();
  });

  it('keeps the objects that a step has not changed, also after a replayed world', () => {
    const trace = runOf(1);
    const before = repeatStep(trace, worldAt(trace, 0), at(trace.steps, 1));
    expect(worldAfter(trace, before, at(trace.steps, 2)).processes[1]).toBe(before.processes[1]);
  });

  it('is not needed to see what the last step has left unchanged', () => {
    const trace = runOf(1);
    const [[, { before, after }]] = withoutWorldCache(() => [...handlingsFrom(trace, trace.steps.length - 1)]);
    expect(after.context.election).toBe(before.context.election);
  });
});
