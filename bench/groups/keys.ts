import type { Page } from '@playwright/test';
import { atMost, detail, type Figure } from '../figures';
import { delayOfKey } from '../page/key-delay';
import { atRest } from '../page/rest';
import { closePage, type Pages, withBrowser } from '../page/served';
import { median } from '../statistics';
import type { Bench } from './context';

interface Press {
  readonly name: string;
  readonly key: string;
  /** A selector for what the user waits for. */
  readonly shows: string;
}

const presses: readonly Press[] = [
  { name: 'the first list of the search', key: '/', shows: '.find-choice' },
  { name: 'the presentation', key: 's', shows: '[data-testid=presenter] [data-process]' },
];

/** Measures how long the page takes to answer a key for the first time, once it has loaded. */
export async function keyFigures(bench: Bench): Promise<readonly Figure[]> {
  return withBrowser(bench.root, await bench.page(), async (pages) => {
    const figures: Figure[] = [];
    for (const press of presses) {
      bench.say(press.name);
      const times: number[] = [];
      for (let visit = 0; visit < (bench.isQuick ? 1 : 5); visit++) times.push(await firstPress(pages, press));
      const details = [detail('at worst', Math.max(...times), 'ms')];
      const group = 'from the key to the picture';
      figures.push({ group, name: press.name, value: median(times), unit: 'ms', goal: atMost(200), details });
    }
    return figures;
  });
}

async function firstPress(pages: Pages, { key, shows }: Press): Promise<number> {
  const page = await pages.page((opened: Page) => opened.emulateMedia({ reducedMotion: 'reduce' }));
  await page.waitForLoadState('networkidle');
  await atRest(page);
  const delay = await delayOfKey(page, key, shows);
  await closePage(page);
  return delay;
}
