import type { JSX } from 'react';
import type { ChartData, Lane } from '../../engine/experiments/chart-data';
import { useWords } from '../../engine/i18n/use-words';
import { durationText } from '../../engine/text/duration-text';

interface ChartTableProps {
  readonly chart: ChartData;
  readonly isHidden: boolean;
}

/** What a screen reader gets instead of the picture. */
export function ChartTable({ chart, isHidden }: ChartTableProps): JSX.Element {
  const t = useWords();
  const { source, legend } = chart;
  const time = (ms: number | null): string => (ms === null ? '–' : durationText(1000 * ms));
  const countsOf = ({ dots }: Lane): readonly string[] =>
    legend.map(({ tone }) => String(dots.filter((dot) => dot.tone === tone).length));
  const cellsOf = (lane: Lane): readonly string[] => [
    lane.summary ? t(lane.summary) : '–',
    String(lane.dots.length),
    ...countsOf(lane),
    lane.landmarks.map(({ name, dot }) => `${t(name)} ${t(dot.text)}`).join('; '),
    ...(source ? [time(lane.publishedMs)] : []),
  ];
  const said = [
    chart.summariesHead,
    'experiments.chart.dots',
    ...legend.map(({ label }) => label),
    chart.axis.label,
    ...(source ? [source] : []),
  ];
  const heads = isHidden ? [] : said.map((each) => t(each));
  return (
    <div className="visually-hidden">
      <table>
        <caption>{t(chart.question)}</caption>
        <thead>
          <tr>
            {[t(chart.labelsHead ?? 'experiments.chart.row'), ...heads].map((head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {chart.lanes.map((lane) => (
            <tr key={lane.id}>
              <th scope="row">{t(lane.label)}</th>
              {!isHidden && cellsOf(lane).map((cell, i) => <td key={heads[i]}>{cell}</td>)}
            </tr>
          ))}
        </tbody>
      </table>
      <ul>
        {chart.bands.map(({ label, fromMs, toMs }) => (
          <li key={fromMs}>{`${t(label)}: ${time(fromMs)} – ${time(toMs)}`}</li>
        ))}
      </ul>
      <p>{t(chart.assumes)}</p>
    </div>
  );
}
