import { openPage, pressInHeader, stepNumber } from './ensemble-page';
import { expect, test } from './test';

// `browser` can trace only its own tabs.
test.use({ newContext: true });

// Chromium joins the consequences of all rules with `:has`. So one rule that ends in `*` can spoil every step.
test('a step computes the styles of what it changes, and not of the whole page', async ({ page, browser }) => {
  await openPage(page);
  await pressInHeader(page, 'workbench');
  await page.getByRole('listbox', { name: 'Events' }).waitFor();
  // A part that arrives during the measurement would count as a change.
  await page.getByTestId('inspector').waitFor();
  await page.waitForLoadState('networkidle');
  await page.keyboard.press('End');
  const last = await stepNumber(page);
  await browser.startTracing(page, { categories: ['devtools.timeline'] });
  for (const _ of [1, 2, 3]) await page.keyboard.press('ArrowLeft');
  await expect.poll(() => stepNumber(page)).toBeLessThan(last);
  await page.evaluate(() => document.body.getBoundingClientRect());
  const { traceEvents } = JSON.parse(String(await browser.stopTracing()));
  const counts = traceEvents.filter(({ name }) => name === 'UpdateLayoutTree').map(({ args }) => args.elementCount);
  expect(counts).not.toEqual([]);
  expect(Math.max(...counts)).toBeLessThan((await page.locator('#root *').count()) / 2);
});

test('the tail of a message that flies reaches it without a gap', async ({ page }) => {
  await openPage(page, { moves: true });
  // At the quick pace, a busy machine could draw too few frames of the only write.
  await page.getByTestId('speed').selectOption('explain');
  // Several frames between two steps: React draws only the first of them.
  const misses = await page.evaluate(async () => {
    const seen = [];
    for (let step = '', place = ''; seen.length < 20; await new Promise(requestAnimationFrame)) {
      const message = document.querySelector<SVGGElement>('.sky-messages > g');
      const pieces = [
        ...(document
          .querySelector('.sky-ways > g:not(.is-thin)')
          ?.querySelectorAll<SVGPathElement>('.sky-laid, .sky-tip') ?? []),
      ];
      const drawn = pieces.filter((piece) => piece.getAttribute('d') !== '');
      const now = {
        step: document.querySelector('[data-step]')?.getAttribute('data-step'),
        place: message?.getAttribute('transform'),
      };
      const hasFlown = now.step === step && now.place !== place;
      ({ step, place } = now);
      if (!hasFlown || drawn.length === 0 || message.dataset.type === '') continue;
      const { e: x, f: y } = message.transform.baseVal[0].matrix;
      const ends = drawn.map((piece) => piece.getPointAtLength(piece.getTotalLength()));
      const starts = [...drawn.slice(1).map((piece) => piece.getPointAtLength(0)), { x, y }];
      seen.push(Math.max(...ends.map((end, i) => Math.hypot(end.x - starts[i].x, end.y - starts[i].y))));
    }
    return seen;
  });
  expect(Math.max(...misses)).toBeLessThan(0.5);
});
