import { violationsIn } from './accessibility';
import { openPage, showView, stepNumber, toEnd } from './ensemble-page';
import { upright } from './phones';
import { expect, test } from './test';

test('the logs follow the run, and shrink on a phone', async ({ page }) => {
  await openPage(page);
  const logs = page.getByRole('table');
  const follower = logs.getByRole('row', { name: /^S1/ }).getByRole('cell');
  await toEnd(page);
  await showView(page, 'logs');
  await expect(page.getByTestId('story-time')).toHaveCount(0);
  await expect(follower).toHaveAccessibleName(/^create \/\S+ zxid 1\.1, committed$/);
  for (let count = 2; count <= 6; count++) {
    await page.keyboard.press('w');
    await toEnd(page);
    await expect(follower).toHaveCount(count);
  }
  await page.keyboard.press('x');
  await expect(logs.getByRole('rowheader', { name: /^S5.*cut off/ })).toBeVisible();
  // Otherwise Play would change the step.
  await toEnd(page);
  expect(await violationsIn(page, { part: '.logs' })).toEqual([]);

  await page.setViewportSize(upright.viewport);
  await expect(follower).toHaveCount(6);
  for (const slot of [1, 2, 3, 4]) await logs.getByRole('button', { name: `Show entry ${slot}` }).press('Enter');
  // Now the arrow keys belong to the table.
  const step = await stepNumber(page);
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => page.locator('.logs-frame').evaluate(({ scrollLeft }) => scrollLeft)).toBeGreaterThan(0);
  expect(await stepNumber(page)).toBe(step);
  await page.keyboard.press('g');
  await expect(page.getByTestId('story-time')).toBeVisible();
  await expect(logs).toHaveCount(0);
});
