import { type ChartSpec, type Checked, printSpec, readSpec } from '../../engine/experiments/chart-spec';
import type { RouteTo } from '../../state/page/route';

export const chartRoute = (spec: ChartSpec): RouteTo<'experiment'> => ({
  screen: 'experiment',
  words: printSpec(spec),
});

export const specAt = ({ words }: RouteTo<'experiment'>): Checked<ChartSpec> => readSpec(new URLSearchParams(words));
