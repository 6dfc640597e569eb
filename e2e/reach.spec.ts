import { openPage, pressInHeader } from './ensemble-page';
import { expect, test } from './test';

test('a typed goal is found, played, and still there afterwards', async ({ page }) => {
  await page.goto('/#scenario=raft-election');
  await pressInHeader(page, 'open-check');
  await page.getByRole('button', { name: 'Goal', exact: true }).click();
  const field = page.getByLabel('Goals, in their order');
  await field.fill('S2 value x 1');
  await field.press('Enter');
  await expect(page.locator('.checker-goal').getByRole('alert')).toContainText('cannot be a goal');
  await field.fill('S3 candidate，S2 leader');
  await field.press('Enter');
  const answer = page.getByTestId('check-answer');
  await expect(answer).toContainText('in order: S3 candidate → S2 leader', { timeout: 30_000 });
  await page.getByTestId('play-found').click();
  await expect(answer).toHaveCount(0);
  await page.goBack();
  await expect(field).toHaveValue('S3 candidate, S2 leader');
});

test('a No about a log offers the search with one entry in a message', async ({ page }) => {
  const disks = 'disks: {S1: {term: 3, log: [1, 2]}, S2: {term: 3, log: [1]}, S3: {term: 3, log: [1, 3]}}';
  await openPage(page);
  const dataTransfer = await page.evaluateHandle((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], 'fork.txt'));
    return data;
  }, `---\ntitle: Forked logs\nprotocol: raft\nservers: 3\n${disks}\n---\n`);
  await page.dispatchEvent('body', 'drop', { dataTransfer });
  await expect(page.getByText('Forked logs').first()).toBeVisible();
  await pressInHeader(page, 'open-check');
  await page.getByText('Goal', { exact: true }).click();
  const field = page.getByLabel('Goals, in their order');
  await field.fill('S2 log 1 2');
  await field.press('Enter');
  const answer = page.getByTestId('check-answer');
  await expect(answer).toContainText('up to 64 entries', { timeout: 30_000 });
  await answer.getByText('Search with one entry in a message').click();
  await expect(answer).toContainText('This comes true: S2 log 1 2', { timeout: 30_000 });
});
