import { violationsIn } from './accessibility';
import { openPage, showView, stepNumber, toEnd } from './ensemble-page';
import { expect, test } from './test';

test('the znodes of each server can be read by keyboard, with what a dead one lacks', async ({ page }) => {
  await openPage(page);
  await toEnd(page);
  for (const key of ['k', 'w']) {
    await page.keyboard.press(key);
    await toEnd(page);
  }
  await showView(page, 'znodes');
  const view = page.getByTestId('znodes');
  await expect(view.getByRole('treeitem', { name: 'a, new, not yet on S5' })).toHaveAccessibleName(
    /S5 \(on disk\): does not exist/,
  );
  const step = await stepNumber(page);
  await view.getByRole('tree').press('ArrowDown');
  await expect(view.getByRole('region')).toContainText('czxid2.1');
  await page.keyboard.press('ArrowLeft');
  await expect(view.getByRole('treeitem', { selected: true })).toHaveAttribute('data-znode', '/');
  expect(await stepNumber(page)).toBe(step);
  await page.keyboard.press('ArrowDown');
  await view.getByRole('tab', { name: 'S5' }).press('Enter');
  await expect(view.getByRole('region')).toContainText('does not exist');
  await view.getByRole('treeitem', { selected: true }).locator('[data-server="S1"]').click();
  await expect(view.getByRole('region')).toContainText('czxid2.1');
  expect(await violationsIn(page, { part: '.znodes' })).toEqual([]);
});
