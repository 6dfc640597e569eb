import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { atMost, detail, type Figure } from '../figures';
import { pictureMs, watchForPicture } from '../page/first-picture';
import { closePage, type Pages, withBrowser } from '../page/served';
import { stepNumber } from '../page/stage';
import { lessonOf, type Shared } from '../shared-run';
import { median } from '../statistics';
import { number } from '../table';
import type { Bench } from './context';

const acts = 50;
const visits = 7;
const opens = 30;

/** Measures how long a link takes to open. */
export async function openFigures(bench: Bench): Promise<readonly Figure[]> {
  bench.say(`a link with ${acts} acts`);
  const lesson = await lessonOf(bench.root, acts, bench.revision);
  const count = bench.isQuick ? 1 : visits;
  const page = await withBrowser(bench.root, await bench.page(), async (pages) => ({
    linked: await visited(pages, count, lesson),
    plain: await visited(pages, count, null),
  }));
  const engine = await bench.measure('openLink', { root: bench.root, fragment: lesson.fragment, opens });
  const group = `a link with ${lesson.acts} acts: ${number(lesson.steps)} steps on ${lesson.branches} branches`;
  return [
    {
      ...{ group, name: 'in the page, from the navigation to the picture', value: median(page.linked), unit: 'ms' },
      goal: null,
      details: [
        detail('at worst', Math.max(...page.linked), 'ms'),
        detail('without a link', median(page.plain), 'ms'),
        detail('length of the link', lesson.fragment.length, 'characters'),
      ],
    },
    {
      ...{
        group,
        name: 'in Node, reading it and replaying the run',
        value: engine.medianMs,
        unit: 'ms',
        goal: null,
      },
      details: [detail('the first time', engine.firstMs, 'ms')],
    },
    ...(bench.against === undefined ? [] : [{ group, ...(await compared(bench, bench.against, lesson)) }]),
  ];
}

async function compared({ root, page, isQuick }: Bench, against: string, link: Shared): Promise<Omit<Figure, 'group'>> {
  const [ours, theirs]: [number[], number[]] = [[], []];
  await withBrowser(root, await page(), (own) =>
    withBrowser(root, join(against, 'dist'), async (other) => {
      for (let visit = 0; visit < (isQuick ? 1 : visits); visit++) {
        ours.push(...(await visited(own, 1, link)));
        theirs.push(...(await visited(other, 1, link)));
      }
    }),
  );
  const name = 'in the page, against the other version';
  return {
    name,
    value: median(ours) / median(theirs),
    unit: 'times',
    goal: atMost(1.2),
    details: [detail('the other', median(theirs), 'ms')],
  };
}

/** Measures visits with an empty cache. */
async function visited(pages: Pages, count: number, link: Shared | null): Promise<readonly number[]> {
  const times: number[] = [];
  for (let visit = 0; visit < count; visit++) {
    const page = await pages.page(prepare, link?.fragment);
    times.push(await pictureMs(page));
    if (link !== null && (await stepNumber(page)) !== link.step) throw new Error('the link opens at the exact picture');
    await closePage(page);
  }
  return times;
}

const prepare = async (page: Page): Promise<void> => void (await watchForPicture(page));
