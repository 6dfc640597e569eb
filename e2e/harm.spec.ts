import { claim, openPage, pressInHeader, server, toEnd } from './ensemble-page';
import { expect, test } from './test';

test('a forgotten vote does no harm so far, the checker finds two leaders, and Back returns', async ({ page }) => {
  await openPage(page);
  await pressInHeader(page, 'protocol-raft');
  await expect(page.getByTestId('stage')).toContainText('term');
  await toEnd(page);
  await server(page, 'S2').click();
  await page.locator('[data-verb=more]').click();
  await page.locator('[data-menu-item=forget]').click();
  await page.locator('[data-menu-item=forget-vote]').click();
  await toEnd(page);
  await expect(claim(page)).toHaveText('No harm so far.');

  await page.getByTestId('can-it-do-harm').click();
  await page.getByRole('button', { name: 'Back to the run' }).waitFor();
  await toEnd(page);
  await expect(claim(page)).toContainText('were both elected in term 1');
  await expect(page.getByTestId('open-cluster')).toHaveText('3 servers');
  await expect(page.getByTestId('reset-network')).toHaveCount(0);
  await pressInHeader(page, 'language-zh-CN');
  await expect(page.getByTestId('open-runs')).toContainText('服务器忘了投过谁');
  await pressInHeader(page, 'language-en');
  await expect(page.getByTestId('open-runs')).toContainText('A server forgets its vote');

  await page.goBack();
  await expect(claim(page)).toHaveText('No harm so far.');
  await expect(server(page, 'S5')).toBeVisible();
});

test('the table of rules plays the prepared run for an empty disk of ZooKeeper', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/#check=rules');
  await page.getByTestId('losses').getByRole('button').click();
  await page.getByRole('button', { name: 'Back to the checker' }).waitFor();
  await toEnd(page);
  await expect(page.getByRole('button', { name: 'A prepared run' })).toBeVisible();
  await expect(claim(page)).toContainText('was elected without it');
});
