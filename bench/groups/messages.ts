import type { Page } from '@playwright/test';
import { runLimits } from '../../src/engine/kernel/limits';
import { runTo } from '../../src/engine/kernel/run';
import { madeRunOf } from '../../src/engine/runs/made-run';
import { endOf, lastStep } from '../../src/engine/runs/timeline';
import { perform } from '../../src/engine/scenario/play';
import { readScript } from '../../src/engine/scenario/read-script';
import { entry } from '../../src/state/player/player-fixture';
import { atMost, detail, type Figure } from '../figures';
import { delayOfKey } from '../page/key-delay';
import { atRest } from '../page/rest';
import { closePage, withBrowser } from '../page/served';
import { median } from '../statistics';
import { linkTo } from '../traffic';
import type { Bench } from './context';

const group = 'Messages: from the first of 100,000 steps to the picture of the last';
const atEnd = `[data-testid=message-diagram][data-step="${runLimits.steps - 1}"]`;

/** Measures a jump through the longest run that there can be. The group `frames` has the view while a run plays. */
export async function messageFigures(bench: Bench): Promise<readonly Figure[]> {
  bench.say('messages');
  const link = await linkToFullRun();
  return withBrowser(bench.root, await bench.page(), async (pages) => {
    const page = await pages.page(async () => undefined, `${link}&view=messages`);
    const figures: Figure[] = [];
    for (const showsAll of [false, true]) {
      await page.getByTestId('all-messages').setChecked(showsAll, { timeout: 120_000 });
      await page.locator(atEnd).waitFor({ timeout: 120_000 });
      const times: number[] = [];
      for (let i = 0; i < (bench.isQuick ? 3 : 9); i++) times.push(await jump(page));
      const name = showsAll ? 'every message' : 'heartbeats folded';
      const details = [detail('slowest', Math.max(...times), 'ms')];
      figures.push({ group, name, value: median(times), unit: 'ms', goal: atMost(100), details });
    }
    await closePage(page);
    return figures;
  });
}

async function jump(page: Page): Promise<number> {
  await page.keyboard.press('Home');
  await page.locator(atEnd).waitFor({ state: 'detached' });
  await atRest(page);
  return delayOfKey(page, 'End', atEnd);
}

function linkToFullRun(): Promise<string> {
  const writes = Array.from({ length: 100 }, (_, i) => `S1 create /n${i} "x"\nrun 20s`);
  const read = readScript({ file: 'full', text: `---\nservers: 7\n---\nrun settled\n${writes.join('\n')}` }, [entry]);
  if (!read.ok) throw new Error('the full run is a scenario');
  const trace = runTo(perform(read.script).trace, runLimits.steps);
  return linkTo({ ...madeRunOf(trace, entry, 'full'), playhead: endOf(trace), step: lastStep(trace) });
}
