import { leaderName, openPage, server, showView, toEnd } from './ensemble-page';
import { upright } from './phones';
import { expect, newDevice, test } from './test';

test('the user kills, writes, splits and restores on a laptop, a phone and a projector', async ({ page, browser }) => {
  const [kill, write, split, restore] = ['kill', 'write', 'split', 'restore'].map((id) =>
    page.getByTestId(`act-${id}`),
  );
  const row = page.getByTestId('act-buttons');
  const reason = row.getByRole('tooltip');
  const cut = page.locator('.scissors[data-cut]');
  const scissorsTip = page.locator('.scissors span:visible');
  await openPage(page);
  await toEnd(page);
  await expect(page.getByTestId('next-question')).toHaveCount(0);
  await expect(kill).toHaveClass(/primary/);
  await expect(restore.or(page.getByTestId('undo-choice'))).toHaveCount(0);
  const places = () => Promise.all([split, kill].map((button) => button.boundingBox()));
  const before = await places();

  await kill.click();
  await split.focus();
  await page.keyboard.press('Tab');
  await expect(kill).toBeDisabled();
  await expect(reason).toContainText('There is no leader now.');
  await page.keyboard.press('Escape');
  expect(await reason.count()).toBe(0);
  await toEnd(page);
  await expect(page.locator('main .button.primary')).toHaveCount(0);
  await expect(page.getByTestId('act-start-over')).toBeVisible();
  expect(await places()).toEqual(before);
  await write.click();
  await toEnd(page);
  await expect(page.getByTestId('claim')).toContainText('2.1');
  await page.getByRole('button', { name: 'What if the leader dies during a write?' }).click();
  await expect(page.getByTestId('when')).toHaveAttribute('aria-expanded', 'true');
  await expect(server(page, 'S4')).toHaveAttribute('data-life', 'down');
  await toEnd(page);
  await expect(page.getByTestId('next-question')).toHaveText('What if S4 returns with that write?');
  await page.getByTestId('when').click();
  await page.keyboard.press('Control+z');
  await page.getByRole('button', { name: 'What if S3 misses a write, and S4 dies?' }).click();
  await toEnd(page);
  expect(await leaderName(page)).toBe('S2');

  await split.click();
  await restore.click();
  await expect(page.locator('[data-life="down"]').or(cut)).toHaveCount(0);
  await page.keyboard.press('Control+z');
  await expect(server(page, 'S5')).toHaveAttribute('data-life', 'down');
  // The mouse stays where it has healed the cut.
  await cut.click();
  await expect(cut).toHaveCount(0);
  const previews = await page
    .locator('.scissors')
    .evaluateAll((all) => all.map((each) => getComputedStyle(each, '::after').visibility));
  expect(previews).toEqual(['hidden', 'hidden', 'hidden', 'hidden']);

  await split.click();
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await expect(page.getByTestId('story')).toHaveAttribute('data-kind', 'projector');
  // The tip needs a moving mouse, and a single move can come before the talk listens for it.
  await expect.poll(() => cut.hover().then(() => scissorsTip.count())).toBe(1);
  await expect(row).toHaveCSS('opacity', '1');
  await expect(row).toHaveCSS('opacity', '0');
  await expect(cut).toHaveCSS('opacity', '0');

  const phone = await newDevice(browser, upright);
  await openPage(phone);
  await showView(phone, 'logs');
  const [first, last] = [phone.getByTestId('act-kill'), phone.getByTestId('act-write')];
  for (const button of [first, last]) await expect(button).toBeInViewport({ ratio: 1 });
  expect((await last.boundingBox())?.y).toBe((await first.boundingBox())?.y);
  await phone.getByTestId('act-split').tap();
  await phone.getByTestId('act-split').tap({ force: true });
  await expect(phone.getByRole('tooltip')).toHaveText('The network is already split.');
  await phone.close();
});
