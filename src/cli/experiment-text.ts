import type { Lane } from '../engine/experiments/chart-data';
import type { ChartSpec, ExperimentId } from '../engine/experiments/chart-spec';
import type { Drawing, RowResult } from '../engine/experiments/experiment';
import { outcomeDots, outcomeText, toneOf } from '../engine/experiments/lanes';
import { experiments } from '../engine/experiments/run-chart';
import type { Translate } from '../engine/i18n/translator';
import { durationText } from '../engine/text/duration-text';
import { textTable } from './text-table';

/** The charts of all variants, with tables instead of dots. A headline compares rows, so it needs all of them. */
export function experimentText(
  results: readonly RowResult[],
  { spec, hasAllRows }: { readonly spec: ChartSpec; readonly hasAllRows: boolean },
  words: Translate,
): string {
  const variants = [...new Set(results.map(({ row }) => row.variant))];
  const paragraphs = variants.flatMap((variant) => {
    const own = results.filter(({ row }) => row.variant === variant).map(asOneRun);
    const drawing = experiments[spec.id].draw(own, { ...spec, variant });
    const { headline, reason, assumes } = drawing;
    return [
      ...(hasAllRows && headline !== null
        ? [[headline, reason].flatMap((each) => (each ? words(each) : [])).join('\n')]
        : []),
      tables[spec.id](drawing, words, own),
      words(assumes),
    ];
  });
  return `${[words(`experiments.${spec.id}.question`), ...paragraphs].join('\n\n')}\n`;
}

/** The chart of random faults draws only one run, but the text counts all of them. */
const asOneRun = ({ row, runs }: RowResult): RowResult => ({
  row,
  runs: [{ dots: runs.flatMap(({ dots }) => dots), faults: runs.flatMap(({ faults = [] }) => faults) }],
});

type Table = (drawing: Drawing, words: Translate, results: readonly RowResult[]) => string;

const tables: Readonly<Record<ExperimentId, Table>> = {
  'raft-timeouts': timesTable,
  outage: timesTable,
  distance: timesTable,
  moment: outcomesByRow,
  'random-faults': writesByOutcome,
};

function timesTable({ lanes, source }: Drawing, words: Translate): string {
  const published = lanes.some(({ publishedMs }) => publishedMs !== null) ? source : null;
  const head = [
    words('cli.experiment.row'),
    words('cli.experiment.runs'),
    ...(lanes[0]?.landmarks ?? []).map(({ name }) => words(name)),
    words('cli.experiment.longer'),
    published === null ? '' : words('cli.experiment.paper'),
  ];
  const cellsOf = ({ id, dots, landmarks, publishedMs }: Lane): readonly string[] => [
    id,
    String(dots.length),
    ...landmarks.map(({ dot }) => words(dot.text)),
    String(dots.filter(({ ms }) => ms === null).length),
    publishedMs === null ? '' : durationText(1000 * publishedMs),
  ];
  const table = textTable([head, ...lanes.map(cellsOf)], 1);
  return published === null ? table : `${table}\n\n${words('cli.experiment.source', { source: words(published) })}`;
}

function outcomesByRow(_: Drawing, words: Translate, results: readonly RowResult[]): string {
  const all = results.flatMap(({ runs }) => outcomeDots(runs).map(({ outcome }) => outcome));
  const order = Object.keys(toneOf);
  const outcomes = [...new Set(all)].toSorted((a, b) => order.indexOf(a) - order.indexOf(b));
  const head = [
    words('cli.experiment.row'),
    words('cli.experiment.runs'),
    ...outcomes.map((each) => words(outcomeText(each))),
  ];
  const cellsOf = ({ row, runs }: RowResult): readonly string[] => {
    const dots = outcomeDots(runs);
    const counts = outcomes.map((wanted) => dots.filter(({ outcome }) => outcome === wanted).length);
    return [row.id, ...[dots.length, ...counts].map(String)];
  };
  return textTable([head, ...results.map(cellsOf)], 1);
}

function writesByOutcome({ lanes, summariesHead }: Drawing, words: Translate, [result]: readonly RowResult[]): string {
  const head = [result?.row.id ?? '', words(summariesHead)];
  return textTable([head, ...lanes.map(({ label, dots }) => [words(label), String(dots.length)])], 1);
}
