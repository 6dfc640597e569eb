import type { ExperimentId } from './chart-spec';
import type { Dot, RowResult } from './experiment';

/** A dot as programs read it. */
const published = ({ act: _, ...dot }: Dot): Readonly<Record<string, string | number | null>> => dot;

export const resultsJson = (id: ExperimentId, results: readonly RowResult[]): object => ({
  format: 'ensemble-experiment',
  version: 1,
  id,
  rows: results.map(({ row, runs }) => ({ id: row.id, dots: runs.flatMap(({ dots }) => dots.map(published)) })),
});

/** One line for each dot. `ms` is empty for a run that took longer than its limit. No field needs quotes. */
export function resultsCsv(results: readonly RowResult[]): string {
  const dots = results.flatMap(({ row, runs }) =>
    runs.flatMap((run) => run.dots.map((dot) => ({ row: row.id, ...published(dot) }))),
  );
  const lines = [Object.keys(dots[0] ?? { row: '' }), ...dots.map((dot) => Object.values(dot))];
  return lines.map((fields) => `${fields.join(',')}\n`).join('');
}
