import type { ChartData } from '../../../../engine/experiments/chart-data';
import { chartOf, type Plan } from '../../../../engine/experiments/run-chart';

/** The chart of an open prediction. A rare outcome adds a lane and a fast run extends the axis, so these must not come from the runs. */
export function withoutHints(chart: ChartData, plan: Plan): ChartData {
  const { lanes, axis } = chartOf(plan, new Map());
  return { ...chart, lanes, axis };
}
