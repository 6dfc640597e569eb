import { copyFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { openPage, toEnd } from './ensemble-page';
import { chooseSteps, openExport, saved } from './export-files';
import { openPair } from './pair-page';
import { sheetTexts } from './sheet-texts';
import { expect, test } from './test';

const firstSheet = async (page, format) => (await sheetTexts(await page.pdf({ format })).next()).value;

test('after a kill, the first sheet says what happened and why S4 won', async ({ page, context }) => {
  await page.addInitScript(() => Object.assign(window, { print: () => {} }));
  await openPage(page);
  await toEnd(page);
  await page.keyboard.press('k');
  await openExport(page);
  await expect(page.getByTestId('export-title')).toHaveValue('S5 dies. S4 leads epoch 2.');
  const story = /^ZooKeeper.*S5 dies\..*S4 beats S3 in the vote: equal logs, larger id.*vote S4.*UPTODATE/;
  const printed = page.locator('body > article');
  for (const format of ['A4', 'Letter']) {
    await page.getByTestId('export-print').click();
    await expect(printed).toBeAttached();
    expect(await firstSheet(page, format)).toMatch(story);
    await expect(printed).toHaveCount(0);
  }

  await page.getByTestId('export-title').fill('Week <b>3</b>');
  await expect(page.getByTestId('export-report').locator('h1')).toHaveText('Week <b>3</b>');
  const { path } = await saved(page, 'html');
  copyFileSync(path, `${path}.html`);
  const reader = await context.newPage();
  const asked = [];
  reader.on('request', (request) => asked.push(request.url()));
  await reader.goto(pathToFileURL(`${path}.html`).href);
  await expect(reader).toHaveTitle('ZooKeeper: Week <b>3</b>');
  expect(await firstSheet(reader, 'Letter')).toMatch(story);
  expect(asked).toHaveLength(1);

  expect((await saved(page, 'csv')).name).toBe('ensemble-main-job.csv');
  await expect(page.getByTestId('export-tab-handout')).toHaveCount(0);
  await page.getByTestId('export-tab-report').click();
  await chooseSteps(page, 9, 2);
  await page.getByTestId('export-print').click();
  await expect(page.getByRole('alert')).toContainText('Choose two steps');
});

test('the report of two runs sums up the second one', async ({ page }) => {
  await openPage(page);
  await openPair(page, 'rec-3-lost');
  await page.keyboard.press('e');
  const { text } = await saved(page, 'markdown');
  expect(text).toContain('## For comparison\n\n**ZooKeeper: What if the leader dies after a proposal?**\n\n- ');
});
