import type { ProtocolEntry } from '../contract/entry';
import type { ChartData } from '../experiments/chart-data';
import { chartOf, type Measurements, planChart, runChart } from '../experiments/run-chart';
import type { Translate } from '../i18n/translator';
import { assert } from '../kernel/assert';
import type { Work } from '../runs/work';
import type { Block, Phrase } from './lesson';
import type { PerformedLesson, PerformedStop } from './perform-lesson';
import { mapLanguages } from './stop-text';

/** For a reader without pictures: each stop with a chart ends with its results. The lesson must have passed `checkCharts`. */
export function* withChartsAsText(
  lesson: PerformedLesson,
  entries: readonly ProtocolEntry[],
  t: Translate,
): Work<PerformedLesson> {
  const stops: PerformedStop[] = [];
  for (const stop of lesson.stops) {
    const plan = stop.chart && (yield* planChart(stop.chart.spec, entries));
    assert(plan?.ok !== false, 'the chart has been checked');
    const known: Measurements = new Map();
    if (plan) yield* runChart(plan.value, known);
    stops.push(plan ? withResults(stop, chartOf(plan.value, known), t) : stop);
  }
  return { ...lesson, stops };
}

const plain = (text: string): readonly Phrase[] => [{ text, style: 'plain' }];

/** Adds the headline of a finished chart, the summary of each lane, and what the chart assumes. */
export function withResults(stop: PerformedStop, chart: ChartData, t: Translate): PerformedStop {
  const { headline, reason, assumes, lanes, summariesHead } = chart;
  const items = lanes.flatMap(({ label, summary }) =>
    summary
      ? [plain(t('experiments.stop.lane', { label: t(label), head: t(summariesHead), summary: t(summary) }))]
      : [],
  );
  const results: readonly Block[] = [
    {
      type: 'paragraph',
      line: 0,
      phrases: plain(
        [headline ?? [], reason ?? []]
          .flat()
          .map((each) => t(each))
          .join(' '),
      ),
    },
    { type: 'list', line: 0, items },
    { type: 'paragraph', line: 0, phrases: plain(t(assumes)) },
  ];
  return {
    ...stop,
    texts: mapLanguages(stop.texts, (text) => ({ ...text, afterwards: [...text.afterwards, ...results] })),
  };
}
