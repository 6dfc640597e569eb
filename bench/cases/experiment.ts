import { entries } from '../../src/cli/entries';
import type { ChartSpec } from '../../src/engine/experiments/chart-spec';
import { type Measurements, type Plan, planChart, runChart } from '../../src/engine/experiments/run-chart';
import { withoutWorldCache } from '../../src/engine/kernel/world-cache';
import { finish } from '../../src/engine/runs/work';
import { stopwatch } from '../stopwatch';
import { heapAfterCollection } from './retained';

/** Computes a chart in a new process, so the times include compiling the code, as on a first visit. */
export function measureChart(spec: ChartSpec): Readonly<Record<'runs' | 'firstMs' | 'completeMs', number>> {
  const known: Measurements = new Map();
  const lap = stopwatch();
  let firstMs = 0;
  finish(
    runChart(planOf(spec), known, () => {
      firstMs ||= lap().ownMs;
    }),
  );
  return { runs: known.size, firstMs, completeMs: lap().ownMs };
}

/** What each run of the second half leaves on the heap. The first half also leaves compiled code, which is no growth. */
export function measureChartMemory(spec: ChartSpec): Readonly<Record<'runs' | 'bytesPerRun', number>> {
  const known: Measurements = new Map();
  finish(runChart(planOf({ ...spec, doublings: spec.doublings - 1 }), known));
  const [first, before] = [known.size, withoutWorldCache(heapAfterCollection)];
  finish(runChart(planOf(spec), known));
  const added = withoutWorldCache(heapAfterCollection) - before;
  return { runs: known.size, bytesPerRun: added / (known.size - first) };
}

function planOf(spec: ChartSpec): Plan {
  const plan = finish(planChart(spec, entries));
  if (!plan.ok) throw new Error(`the chart is refused: ${plan.problem.id}`);
  return plan.value;
}
