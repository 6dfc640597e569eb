import { entries } from '../../src/cli/entries';
import { atMost, detail, type Figure } from '../figures';
import { delayOfKey } from '../page/key-delay';
import { atRest } from '../page/rest';
import { closePage, type Pages, withBrowser } from '../page/served';
import { median } from '../statistics';
import { killTwice, linkTo } from './acts';
import type { Bench } from './context';

const waits = ['the panel opens', 'a point starts'] as const;
type Delays = Readonly<Record<(typeof waits)[number], number>>;

/** Measures the first use of When in a visit, as a multiple of the first kill in another visit to the same cluster. */
export async function pointFigures(bench: Bench): Promise<readonly Figure[]> {
  return withBrowser(bench.root, await bench.page(), async (pages) => {
    const figures: Figure[] = [];
    for (const entry of entries.filter(({ protocol }) => ['zookeeper', 'raft'].includes(protocol.id))) {
      const group = `crash points against the first kill, ${entry.protocol.id}, 5 servers`;
      bench.say(group);
      const link = await linkTo(bench, entry, { servers: 5, acts: 0 });
      const [kills, visits]: [number[], Delays[]] = [[], []];
      for (let visit = 0; visit < (bench.isQuick ? 1 : 5); visit++) {
        kills.push((await killTwice(pages, link)).first);
        visits.push(await openAndPlay(pages, link));
      }
      for (const name of waits) {
        const [own, kill] = [median(visits.map((delays) => delays[name])), median(kills)];
        const details = [detail('itself', own, 'ms'), detail('the first kill', kill, 'ms')];
        figures.push({ group, name, value: own / kill, unit: 'times', goal: atMost(1.5), details });
      }
    }
    return figures;
  });
}

async function openAndPlay(pages: Pages, link: string): Promise<Delays> {
  const page = await pages.page(async () => undefined, link);
  await page.waitForLoadState('networkidle');
  const press = async (testId: string, shows: string): Promise<number> => {
    await atRest(page);
    await page.getByTestId(testId).focus();
    return delayOfKey(page, 'Enter', shows);
  };
  const delays = {
    'the panel opens': await press('when', '[data-testid=point-only-leader]'),
    'a point starts': await press('point-only-leader', '[data-testid=point-only-leader][data-status=pending]'),
  };
  await closePage(page);
  return delays;
}
