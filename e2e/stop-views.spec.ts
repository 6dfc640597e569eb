import { packLecture } from '../src/features/lecture/model/lecture-link';
import { tapInSight, upright } from './phones';
import { expect, type Locator, test } from './test';

test.use({ viewport: { width: 1280, height: 720 }, contextOptions: { reducedMotion: 'reduce' } });

/** In pixels, as it is drawn. */
async function smallestText(view: Locator): Promise<number> {
  const texts = view.locator('svg text');
  await texts.first().waitFor();
  const sizes = await texts.evaluateAll((all: SVGTextElement[]) =>
    all.map((text) => Number.parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a),
  );
  return Math.round(Math.min(...sizes));
}

test('a reader kills the coordinator in Messages with the keyboard, and returns to the lesson', async ({ page }) => {
  await page.goto('/#lesson=all-or-nothing&stop=phase-1');
  const diagram = page.getByTestId('stop-messages');
  const name = diagram.locator('[data-process=C]');
  await name.press('Enter');
  await expect(page.locator('[data-verb=crash]')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(diagram).toContainText('crash');
  await expect(name).toBeFocused();
  await page.getByTestId('stop-cards').click();
  await expect(page.getByTestId('stage').locator('[data-process=C]')).toHaveAttribute('data-life', 'down');
  await page.getByTestId('stop-reset').click();
  await expect(name).toHaveAttribute('data-life', 'up');
});

const stopWith = (view: string): string =>
  `## watch: An election\n~~~stage\nshow ${view}\nshow client\nopen {servers: 5}\nrun settled\n~~~\n`;

test('a lecturer’s own stops are readable on a projector, and take acts', async ({ page }) => {
  const stops = ['messages', 'inside votes'].map(stopWith);
  const file = { name: 'own.md', mimeType: 'text/markdown', buffer: Buffer.from(stops.join('\n')) };
  await page.goto('/#teach');
  await page.getByTestId('lecture-open').setInputFiles(file);
  await page.getByTestId('lesson-present').click();
  const slide = page.locator('.lesson-talk');
  const leader = slide.locator('.card[data-process=S5]');
  for (const view of [slide.getByTestId('messages'), slide.getByTestId('inside')]) {
    await expect(view).toBeInViewport({ ratio: 0.99 });
    await page.keyboard.press('End');
    await expect.poll(() => smallestText(view)).toBeGreaterThanOrEqual(22);
    await leader.click();
    await slide.locator('[data-verb=crash]').click();
    await expect(leader).toHaveAttribute('data-life', 'down');
    const [drawn, back] = [await view.boundingBox(), await slide.getByTestId('stop-reset').boundingBox()];
    expect(back.y >= drawn.y + drawn.height || back.x >= drawn.x + drawn.width).toBe(true);
    await page.keyboard.press('Shift+ArrowRight');
    await expect(leader).toHaveAttribute('data-life', 'up');
    await page.keyboard.press('PageDown');
  }
});

test('the names do not cover the list of sheets', async ({ page }) => {
  await page.goto(`/#lecture=${packLecture(stopWith('inside'))}`);
  const list = await page.locator('.inside-list').boundingBox();
  const name = await page.locator('.card[data-process=S5]').boundingBox();
  expect(name.y + name.height).toBeLessThanOrEqual(list.y);
});

test.describe('on a phone', () => {
  test.use(upright);

  test('a sheet below the client does not scroll inside its picture', async ({ page }) => {
    await page.goto(`/#lecture=${packLecture(stopWith('inside'))}`);
    const sheet = page.locator('.inside-scroller');
    await expect.poll(() => sheet.evaluate((each) => each.scrollHeight - each.clientHeight)).toBeLessThan(2);
    expect(await smallestText(sheet)).toBeGreaterThanOrEqual(12);
  });

  test('a reader kills a server in Inside, and returns to the lesson', async ({ page }) => {
    await page.goto('/#lesson=electing-a-leader&stop=ballot-boxes');
    const sheet = page.getByTestId('inside');
    await tapInSight(page.locator('.card[data-process=S3]'));
    await tapInSight(page.locator('[data-verb=crash]'));
    await expect(sheet).toContainText('down');
    await tapInSight(page.getByTestId('stop-reset'));
    await expect(sheet).not.toContainText('down');
  });
});
