import { describe, expect, it } from 'vitest';
import { repeatStep, runTo, worldAfter, worldAt } from '../../src/engine/kernel/run';
import { at } from '../../src/engine/kernel/vector';
import { cachedStep, withoutWorldCache } from '../../src/engine/kernel/world-cache';
import { foresee } from '../../src/engine/runs/foresee';
import { handlingsFrom } from '../../src/engine/story/handling';
import { played } from '../scenarios/random-play';

function runOf(seed) {
  const { trace, entry } = played(`servers: 3\nseed: ${seed}`, 'run 5ms');
  return foresee(trace, entry);
}

describe('the cache of worlds', () => {
  it('spares a replay right after the simulation', () => {
    const trace = runOf(1);
    const withoutMachines = { ...trace, protocol: null };
    const world = worldAfter(withoutMachines, worldAt(withoutMachines, 19), at(trace.steps, 20));
    expect(world).toEqual(withoutWorldCache(() => worldAt(trace, 20)));
  });

  it('keeps no world of a run that nobody is about to tell', () => {
    const { setup, steps } = runTo(played('servers: 3', '').trace, 30);
    expect(cachedStep(setup, at(steps, 20))).toBeNull();
  });

  it('keeps the first worlds of a long scenario, which the story reads first', () => {
    const { setup, steps } = played('protocol: raft\nservers: 3', 'run 10s').trace;
    expect([20, 500].map((index) => cachedStep(setup, at(steps, index))?.step.index)).toEqual([20, undefined]);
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
