import { useEffect, useMemo, useState } from 'react';
import type { ProtocolEntry } from '../../engine/contract/entry';
import type { ChartData } from '../../engine/experiments/chart-data';
import { type ChartSpec, printSpec } from '../../engine/experiments/chart-spec';
import { chartOf, type Plan, runChart } from '../../engine/experiments/run-chart';
import type { Sentence } from '../../engine/kernel/sentence';
import type { Work } from '../../engine/runs/work';
import { startInParts } from '../hooks/in-parts';
import { knownPlan, measurementsFor, planOnce } from './chart-memory';

export type ChartState =
  | { readonly status: 'planning' }
  | { readonly status: 'refused'; readonly problem: Sentence }
  /** It is complete when `chart.done` equals `chart.total`. */
  | { readonly status: 'drawn'; readonly chart: ChartData; readonly plan: Plan };

const renderEveryMs = 250;

/**
 * Computes a chart in short parts, and renders as its dots come. Unmounting stops the work, and so does `isStopped`. `entries`
 * come from `loadChart`, and nothing starts while they are null. No argument needs to keep its identity.
 */
export function useChart(
  spec: ChartSpec,
  entries: readonly ProtocolEntry[] | null,
  budget?: number,
  isStopped = false,
): ChartState {
  const key = `${printSpec(spec)} ${budget}`;
  const isLoaded = entries !== null;
  const [latest, setLatest] = useState<{ readonly key: string; readonly state: ChartState } | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the spec
  const first = useMemo(() => stateOf(spec, budget), [key, isStopped]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the spec, and for its entries
  useEffect(() => {
    if (entries === null || isStopped) return;
    const stop = startInParts(compute(spec, budget, entries, () => setLatest({ key, state: stateOf(spec, budget) })));
    return () => {
      stop();
      setLatest(null);
    };
  }, [key, isLoaded, isStopped]);
  return latest?.key === key ? latest.state : first;
}

function stateOf(spec: ChartSpec, budget: Plan['budget']): ChartState {
  const plan = knownPlan(spec);
  if (plan === undefined) return { status: 'planning' };
  if (!plan.ok) return { status: 'refused', problem: plan.problem };
  return { status: 'drawn', chart: chartOf({ ...plan.value, budget }, measurementsFor(spec)), plan: plan.value };
}

function* compute(
  spec: ChartSpec,
  budget: Plan['budget'],
  entries: readonly ProtocolEntry[],
  render: () => void,
): Work<void> {
  const plan = yield* planOnce(spec, entries);
  render();
  if (!plan.ok) return;
  let renderedAt = Number.NEGATIVE_INFINITY;
  yield* runChart({ ...plan.value, budget }, measurementsFor(spec), () => {
    if (performance.now() - renderedAt < renderEveryMs) return;
    renderedAt = performance.now();
    render();
  });
  render();
}
