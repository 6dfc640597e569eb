import { setTimeout as wait } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { pressInHeader } from '../../e2e/ensemble-page';
import { buildEngine } from '../build';
import { atMost, detail, type Figure } from '../figures';
import { bytesOfRuns } from '../page/alone';
import { measureMemory, type PageMemory } from '../page/page-memory';
import { closePage, withBrowser } from '../page/served';
import { growthOf } from '../statistics';
import { number } from '../table';
import type { Bench } from './context';

/** At twice this speed, the run would reach its step limit too early. */
const speed = 8;
const minutes = 10;
const looks = 21;
/** Compiled code and caches at the start are not a leak. */
const warmUpMs = { whole: 60_000, quick: 15_000 } as const;

interface Look extends PageMemory {
  readonly steps: number;
}

/** Measures whether the page leaks memory while it plays. */
export async function playFigures(bench: Bench): Promise<readonly Figure[]> {
  const script = await buildEngine(bench.root, bench.folder);
  const scale = bench.isQuick ? 0.03 : 1;
  return withBrowser(bench.root, await bench.page(), async ({ blank, page }) => {
    const seen = await played(await page(async () => undefined), bench, scale);
    bench.say('play, the same run without a page');
    const alone = await blank();
    const lengths = seen.map(({ steps }) => steps);
    const runs = await bytesOfRuns(alone, script, lengths);
    await closePage(alone);
    return figuresOf(seen, runs, minutes * scale);
  });
}

/** Plays the run in the Workbench, where it never ends, and pauses it for each measurement. */
async function played(page: Page, bench: Bench, scale: number): Promise<readonly Look[]> {
  await pressInHeader(page, 'workbench');
  await page.getByTestId('speed').selectOption(String(speed));
  await wait(bench.isQuick ? warmUpMs.quick : warmUpMs.whole);
  const seen: Look[] = [];
  for (let look = 0; look < looks; look++) {
    if (look > 0) await wait((minutes * 60_000 * scale) / (looks - 1));
    const play = page.getByTestId('play');
    await play.click();
    // "step 5 of 7"
    const [step = 0, steps = 0] = (await page.getByTestId('step-count').innerText()).match(/\d+/g)?.map(Number) ?? [];
    seen.push({ steps, ...(await measureMemory(page)) });
    bench.say(`play, ${number(steps)} steps`);
    if (step < (seen.at(-2)?.steps ?? 0)) throw new Error('the run continues after each pause');
    await play.click();
  }
  await closePage(page);
  return seen;
}

function figuresOf(seen: readonly Look[], runs: readonly number[], played: number): readonly Figure[] {
  const [first, last] = [seen[0], seen.at(-1)];
  if (first === undefined || last === undefined) throw new Error('the page was looked at');
  const group = `play: ${number(played)} minutes at ${speed} times the speed, ${number(last.steps)} steps`;
  const heap = seen.map(({ heapBytes }) => heapBytes);
  const rest = heap.map((bytes, look) => bytes - (runs[look] ?? 0));
  const made = last.steps - first.steps;
  const grown = (name: string, values: readonly number[], most: number): Figure => ({
    ...{ group, name, value: growthOf(values), unit: '', goal: atMost(most) },
    details: [detail('at first', values[0] ?? Number.NaN), detail('at last', values.at(-1) ?? Number.NaN)],
  });
  return [
    {
      ...{ group, name: 'growth of the heap without the run', value: growthOf(rest) / 1e6, unit: 'MB' },
      goal: atMost(mostGrowth.megabytes),
      details: [
        detail('heap at first', first.heapBytes / 1e6, 'MB'),
        detail('at last', last.heapBytes / 1e6, 'MB'),
        detail('a step', (last.heapBytes - first.heapBytes) / made, 'bytes'),
        detail('a step of the run alone', (runs.at(-1) ?? Number.NaN) / made, 'bytes'),
      ],
    },
    grown(
      'growth in nodes',
      seen.map(({ nodes }) => nodes),
      mostGrowth.nodes,
    ),
    grown(
      'growth in listeners',
      seen.map(({ listeners }) => listeners),
      mostGrowth.listeners,
    ),
  ];
}

/** The number of visible messages changes all the time. A real leak would be several times larger. */
const mostGrowth = { megabytes: 1, nodes: 100, listeners: 10 } as const;
