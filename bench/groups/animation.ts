import { toEnd } from '../../e2e/ensemble-page';
import { chooseSteps, openExport, readGif, saved } from '../../e2e/export-files';
import { atMost, detail, type Figure } from '../figures';
import { withBrowser } from '../page/served';
import type { Bench } from './context';

/** Making an animation should take less time than watching it. */
export async function animationFigures(bench: Bench): Promise<readonly Figure[]> {
  bench.say('an animation');
  return withBrowser(bench.root, await bench.page(), async (pages) => {
    const page = await pages.page(async (empty) => {
      await empty.emulateMedia({ reducedMotion: 'reduce' });
      await empty.addInitScript(() => localStorage.setItem('ensemble.workbench', 'on'));
    });
    await page.getByTestId('open-export').waitFor();
    await toEnd(page);
    await openExport(page);
    await chooseSteps(page, 20, 32);
    const start = performance.now();
    const { bytes } = await saved(page, 'animation');
    const makingMs = performance.now() - start;
    const playingMs = 10 * readGif(bytes).delays.reduce((sum, delay) => sum + delay, 0);
    return [
      {
        ...{ group: 'an exported animation', name: 'time to make it, by time to watch it' },
        ...{ value: makingMs / playingMs, unit: 'times', goal: atMost(1) },
        details: [detail('making', makingMs, 'ms'), detail('watching', playingMs, 'ms')],
      },
    ];
  });
}
