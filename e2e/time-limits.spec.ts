import { openPage, openScenario, toEnd } from './ensemble-page';
import { expect, type Locator, type Page, test } from './test';

/** Longer than the page waits for anything. */
const minute = 60_000;

test.beforeEach(async ({ page }) => {
  await page.clock.install();
  await openPage(page);
  await toEnd(page);
});

const isHovered = (element: Locator) => element.evaluate((each) => each.matches(':hover'));

/** Rests on a control, and then creeps beyond its upper (-1) or lower (1) edge, where its tooltip is. */
async function creepOff(page: Page, control: Locator, side: -1 | 1) {
  const { x, y, width, height } = await control.boundingBox();
  await page.mouse.move(0, 0);
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.clock.fastForward(minute);
  await page.mouse.move(x + width / 2, y + height / 2 + side * (height / 2 + 18), { steps: 20 });
  await page.clock.fastForward(minute);
}

test('a tooltip stays while the pointer moves onto it and rests there', async ({ page }) => {
  const scissors = page.locator('.scissors').first();
  await creepOff(page, scissors, 1);
  await expect(scissors.locator('span')).toBeVisible();

  await page.getByTestId('act-split').click();
  await page.getByTestId('play').click();
  await creepOff(page, page.getByTestId('act-split'), -1);
  await expect(page.getByRole('tooltip')).toHaveText('The network is already split.');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('tooltip')).toHaveCount(0);

  const message = page.getByTestId('sky-message');
  await expect(async () => {
    await page.keyboard.press('ArrowLeft');
    await expect(message).toBeVisible({ timeout: 500 });
  }).toPass();
  await creepOff(page, message, -1);
  expect(await isHovered(message)).toBe(true);
});

test('a confirmation disappears by itself, but advice stays', async ({ page }) => {
  const notice = page.getByTestId('notice');
  await page.getByTestId('act-kill').click();
  await page.keyboard.press('Control+z');
  await expect(notice).toContainText('Undone');
  await page.clock.fastForward(minute);
  await expect(notice).toHaveCount(0);

  await openScenario(page, 'paxos-acceptor-dies');
  await toEnd(page);
  await page.keyboard.press('Space');
  await expect(notice).toContainText('Nothing happens until you act.');
  await page.clock.fastForward(minute);
  await expect(notice).toBeVisible();
});
