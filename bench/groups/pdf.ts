import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { samplePdf } from '../../src/features/course/ui/pdf/pdf-fixture';
import { atMost, detail, type Figure } from '../figures';
import { delayOfKey } from '../page/key-delay';
import { measureMemory } from '../page/page-memory';
import { withBrowser } from '../page/served';
import { median } from '../statistics';
import type { Bench } from './context';

const group = 'slides from a PDF';
const timedPresses = 20;
/** A lecturer in a hurry. */
const millisecondsPerSlide = 400;

const drawn = (page: number): string => `.lesson-talk .pdf-page[data-page="${page}"][data-state="drawn"]`;

/** Presents a PDF with a picture on each page. 300 pages have 53 MB. */
export async function pdfFigures(bench: Bench): Promise<readonly Figure[]> {
  const pages = bench.isQuick ? 90 : 300;
  return withBrowser(bench.root, await bench.page(), async (browser) => {
    bench.say(group);
    const page = await browser.page(async (opened) => opened.setDefaultTimeout(120_000), '#teach');
    const file = `${bench.folder}/slides.pdf`;
    writeFileSync(file, samplePdf({ pages, noise: 420 }));
    await page.getByTestId('lecture-open').setInputFiles(file);
    await page.getByTestId('lesson-present').first().click();
    await page.locator(drawn(1)).waitFor();
    const delays: number[] = [];
    const memory: Memory[] = [];
    for (let number = 2; number <= pages; number++) {
      const isTimed = number > pages - timedPresses;
      if (isTimed) await page.waitForTimeout(millisecondsPerSlide);
      const delay = await delayOfKey(page, 'PageDown', drawn(number));
      if (isTimed) delays.push(delay);
      if (number === pages / 3 || number === pages - timedPresses) memory.push(await memoryOf(page));
    }
    const details = [detail('at worst', Math.max(...delays), 'ms')];
    const growth = (['heap', 'processes'] as const).flatMap((part): readonly Figure[] => {
      const [early = 0, late = 0] = memory.map((each) => each[part]);
      const name = `memory of the ${part}, near the end against after a third`;
      return early === 0
        ? []
        : [
            {
              group,
              name,
              value: late / early,
              unit: 'times',
              goal: atMost(1.2),
              details: [detail('near the end', late / 1e6, 'MB')],
            },
          ];
    });
    return [
      { group, name: 'from a press to the next page', value: median(delays), unit: 'ms', goal: atMost(100), details },
      ...growth,
    ];
  });
}

/** In bytes. Canvases and workers are outside the heap. Only Linux tells the size of the processes. */
interface Memory {
  readonly heap: number;
  readonly processes: number;
}

async function memoryOf(page: Page): Promise<Memory> {
  const { heapBytes } = await measureMemory(page);
  const session = await page.context().browser()?.newBrowserCDPSession();
  const { processInfo = [] } = (await session?.send('SystemInfo.getProcessInfo')) ?? {};
  const sizes = processInfo
    .filter(({ type }) => type === 'renderer')
    .map(({ id }) => `/proc/${id}/status`)
    .filter(existsSync)
    .map((path) => Number(/VmRSS:\s*(\d+)/.exec(readFileSync(path, 'utf8'))?.[1] ?? 0) * 1024);
  return { heap: heapBytes, processes: sizes.reduce((sum, size) => sum + size, 0) };
}
