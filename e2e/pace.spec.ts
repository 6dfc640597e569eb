import { claim, openPage, pick, server, toEnd } from './ensemble-page';
import { upright } from './phones';
import { expect, test } from './test';

test('Play shows key sentences, until the user pauses or wants every step explained', async ({ page }) => {
  const [speed, reason, play] = ['speed', 'reason', 'play'].map((id) => page.getByTestId(id));
  const tops = () => Promise.all([claim(page), server(page, 'S1')].map(async (part) => (await part.boundingBox())?.y));
  await openPage(page);
  await expect(speed).toHaveValue('1');
  await speed.selectOption('0.25');
  await toEnd(page);
  await page.getByTestId('act-kill').click();
  await expect(claim(page)).toContainText('S5 dies');
  await expect(reason).toBeEmpty();
  const whilePlaying = await tops();
  await play.click();
  await expect(reason).not.toBeEmpty();
  expect(await tops()).toEqual(whilePlaying);
  await speed.selectOption('8');
  await play.click();
  await expect(claim(page)).toHaveText('S4 leads epoch 2.', { timeout: 30_000 });
  await expect(reason).toContainText('A majority has its log');

  await speed.selectOption('1');
  await pick(page, 'fle-3');
  await expect(speed).toHaveValue('explain');
  await toEnd(page);
  await page.getByTestId('act-kill').click();
  await expect(speed).toHaveValue('1');

  await page.setViewportSize(upright.viewport);
  await speed.selectOption({ label: 'Explain every step' });
  await page.goto('/#main-job');
  await expect(page).toHaveTitle(/five servers|Kill the leader/);
  await page.reload();
  await page.getByTestId('act-kill').click();
  await expect(play).toHaveAccessibleName('Pause');
  await expect(reason).not.toBeEmpty();
  await expect(speed).toHaveValue('explain');
  await expect(speed).toBeInViewport({ ratio: 1 });
});
