import { stage } from '../../../../../e2e/ensemble-page';
import { expect, test } from '../../../../../e2e/test';

const counted = '/#scenario=main-leader-dies&step=186&view=inside';

test('Inside follows the playhead in both directions, and keeps a chosen sheet', async ({ page }) => {
  await page.goto(counted);
  const inside = page.getByTestId('inside');
  await expect(inside).toContainText('majority for S4');
  await inside.getByRole('button', { name: 'FastLeaderElection: recvset' }).first().press('Enter');
  await expect(inside.getByRole('status')).toContainText('one vote from each voter');
  await page.keyboard.press('Escape');
  await expect(inside.getByRole('status')).toBeEmpty();
  await page.keyboard.press('ArrowLeft');
  await expect(inside).not.toContainText('majority for S4');
  await inside.getByRole('tab', { name: 'Votes' }).click();
  await page.keyboard.press('End');
  await expect(inside).toContainText('decided for S4');
  await inside.getByRole('checkbox', { name: 'Auto' }).check();
  await expect(inside).not.toHaveAttribute('data-sheet', 'votes');
});

test('on a phone, seven tabs fit, and Inside replaces the cards but not their buttons', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 780 });
  await page.goto(counted);
  await expect(page.getByTestId('inside')).toContainText('3 ✓');
  await expect(stage(page)).toBeHidden();
  await expect(page.locator('.story-shortcuts').getByRole('button')).toHaveCount(4);
  expect(await page.locator('.band-tabs .tabs').evaluate((row) => row.scrollWidth - row.clientWidth)).toBe(0);
  await page.getByTestId('view-logs').click();
  await expect(stage(page)).toBeVisible();
});

const lesson = '/#lesson=electing-a-leader&stop=ballot-boxes';

for (const { name, link, width, height, least, isPresented } of [
  { name: 'Play on a low laptop', link: counted, width: 1366, height: 650, least: 13 },
  { name: 'a lesson on a low laptop', link: lesson, width: 1366, height: 650, least: 13 },
  { name: 'a lesson on a phone', link: lesson, width: 390, height: 844, least: 13 },
  { name: 'a presented run', link: counted, width: 1280, height: 720, least: 15, isPresented: true },
])
  test(`the text of a sheet has ${least} px in ${name}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto(link);
    if (isPresented) await page.getByRole('button', { name: 'Present', exact: true }).click();
    const label = page.getByTestId('inside').getByText('from S1', { exact: true });
    const pixels = (text) => Number(text.getAttribute('font-size')) * text.getScreenCTM().a;
    await expect.poll(() => label.evaluate(pixels)).toBeGreaterThanOrEqual(least);
  });
