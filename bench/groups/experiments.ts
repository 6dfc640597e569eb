import { setTimeout as wait } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { metricsOf } from '../../e2e/metrics';
import {
  type ChartSpec,
  chartLimits,
  defaultSpec,
  experimentIds,
  printSpec,
  variantsOf,
} from '../../src/engine/experiments/chart-spec';
import { atMost, detail, type Figure, percent } from '../figures';
import { type ChartTimes, someDots, timeChart } from '../page/chart-times';
import { measureMemory } from '../page/page-memory';
import { atRest } from '../page/rest';
import { closePage, type Pages, withBrowser } from '../page/served';
import { median } from '../statistics';
import type { Bench } from './context';

const charts: readonly ChartSpec[] = experimentIds.flatMap((id) =>
  variantsOf[id].length === 0 ? defaultSpec(id) : variantsOf[id].map((variant) => ({ ...defaultSpec(id), variant })),
);
const nameOf = ({ id, variant }: ChartSpec): string => (variant === null ? id : `${id}, ${variant}`);

/** A screen that is idle once it shows, so all work of the page belongs to the chart. */
const idleScreen = '#course';
/** The header's menu is there. */
const firstScreen = '';

/** Measures every default chart in Node and on the page, and what remains of a chart's work and memory. */
export async function experimentFigures(bench: Bench): Promise<readonly Figure[]> {
  const timed = bench.isQuick ? charts.slice(-2) : charts;
  const large = { ...defaultSpec('distance'), doublings: bench.isQuick ? 1 : chartLimits.doublings };
  const inNode = await nodeFigures(bench, timed, large);
  return withBrowser(bench.root, await bench.page(), async (pages) => [
    ...inNode,
    ...(await timeFigures(bench, pages, timed)),
    await leavingFigure(bench, pages),
    await memoryFigure(bench, pages, large),
  ]);
}

async function nodeFigures(bench: Bench, timed: readonly ChartSpec[], large: ChartSpec): Promise<readonly Figure[]> {
  const figures: Figure[] = [];
  for (const spec of timed) {
    bench.say(`experiment ${nameOf(spec)}, in Node`);
    const { runs, firstMs, completeMs } = await bench.measure('chart', spec);
    figures.push({
      group: 'experiments: all runs of a chart, in Node',
      name: nameOf(spec),
      value: completeMs,
      unit: 'ms',
      goal: atMost(5000),
      details: [detail('runs', runs), detail('the first run', firstMs, 'ms')],
    });
  }
  bench.say('memory of a chart, in Node');
  const { runs, bytesPerRun } = await bench.measure('chartMemory', large);
  const group = 'experiments: kept of each further run, in Node';
  const details = [detail('runs', runs)];
  return [...figures, { group, name: nameOf(large), value: bytesPerRun, unit: 'bytes', goal: null, details }];
}

const goals = [
  { key: 'firstDotsMs', title: 'until the first dots', mostMs: 500 },
  { key: 'completeMs', title: 'until the chart is complete', mostMs: 5000 },
  { key: 'longestTaskMs', title: 'the longest task', mostMs: 200 },
] as const;

async function timeFigures(bench: Bench, pages: Pages, timed: readonly ChartSpec[]): Promise<readonly Figure[]> {
  const measured: { readonly name: string; readonly visits: readonly ChartTimes[] }[] = [];
  for (const spec of timed) {
    bench.say(`experiment ${nameOf(spec)}, on the page`);
    const visits: ChartTimes[] = [];
    for (let visit = 0; visit < (bench.isQuick ? 1 : 3); visit++)
      visits.push(await inNewVisit(pages, firstScreen, (page) => timeChart(page, printSpec(spec))));
    measured.push({ name: nameOf(spec), visits });
  }
  return goals.flatMap(({ key, title, mostMs }) =>
    measured.map(({ name, visits }) => ({
      group: `experiments: ${title}, by the wall clock`,
      name,
      value: median(visits.map((times) => times[key])),
      unit: 'ms',
      goal: atMost(mostMs),
      details: [],
    })),
  );
}

/** The chart needs many seconds, so it would keep the page busy if its work went on. */
function leavingFigure(bench: Bench, pages: Pages): Promise<Figure> {
  bench.say('leaving a chart');
  const spec = { ...defaultSpec('raft-timeouts'), doublings: chartLimits.doublings };
  return inNewVisit(pages, idleScreen, async (page) => {
    await page.evaluate((hash) => location.assign(`#${hash}`), printSpec(spec));
    await page.locator(someDots).first().waitFor({ state: 'attached', timeout: 120_000 });
    const before = await busyShare(page);
    await page.goBack();
    await page.getByTestId('dot-chart').waitFor({ state: 'detached' });
    // The other screen renders first.
    await wait(1000);
    return {
      group: 'experiments: how busy the page is after leaving an unfinished chart',
      name: nameOf(spec),
      value: 100 * (await busyShare(page)),
      unit: '%',
      goal: atMost(2),
      details: [percent('before', before)],
    };
  });
}

function memoryFigure(bench: Bench, pages: Pages, large: ChartSpec): Promise<Figure> {
  bench.say('memory of a chart, on the page');
  return inNewVisit(pages, idleScreen, async (page) => {
    const heapWith = async (spec: ChartSpec): Promise<number> => {
      await timeChart(page, printSpec(spec));
      const { heapBytes } = await measureMemory(page);
      // Otherwise the finished chart would pass for the next one.
      await page.goBack();
      await page.getByTestId('dot-chart').waitFor({ state: 'detached' });
      return heapBytes;
    };
    const [few, many] = [await heapWith({ ...large, doublings: 0 }), await heapWith(large)];
    return {
      group: `experiments: the heap of the page with ${2 ** large.doublings} times the runs`,
      name: nameOf(large),
      value: many / few,
      unit: 'times',
      goal: null,
      details: [detail('before', few / 1e6, 'MB'), detail('after', many / 1e6, 'MB')],
    };
  });
}

async function inNewVisit<T>(pages: Pages, from: string, use: (page: Page) => Promise<T>): Promise<T> {
  const page = await pages.page(withoutServiceWorker, from);
  await page.waitForLoadState('networkidle');
  if (from === idleScreen) await atRest(page);
  const result = await use(page);
  await closePage(page);
  return result;
}

/** It would copy all files for offline use meanwhile, from a server that runs on the same cores. */
async function withoutServiceWorker(page: Page): Promise<void> {
  await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker'));
}

/** The share of the next second in which the main thread works. */
async function busyShare(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const before = await metricsOf(session);
  await wait(1000);
  const after = await metricsOf(session);
  await session.detach();
  const grown = (name: string): number => (after.get(name) ?? Number.NaN) - (before.get(name) ?? Number.NaN);
  return grown('TaskDuration') / grown('Timestamp');
}
