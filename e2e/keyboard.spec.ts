import { command, epoch, inWorkbench, leaderName, leaders, openPage, server, stepNumber, toEnd } from './ensemble-page';
import { expect, type Page, test } from './test';

test.use(inWorkbench);

/** Presses Tab until the focus is in an element. */
async function tabTo(page: Page, selector: string): Promise<void> {
  const most = 80;
  for (let i = 0; i < most; i++) {
    await page.keyboard.press('Tab');
    if (await page.evaluate((wanted) => document.activeElement?.closest(wanted) != null, selector)) return;
  }
  throw new Error(`${selector} is not reached by the Tab key`);
}

test('the user can run and crash servers with the keyboard alone', async ({ page }) => {
  await openPage(page);
  await page.keyboard.press('End');
  const first = await leaderName(page);
  const firstEpoch = await epoch(page);
  await tabTo(page, '[data-role=leads]');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-verb=crash]')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(server(page, first)).toHaveAttribute('data-life', 'down');
  await expect(server(page, first)).toBeFocused();
  await expect(page.getByTestId('events').locator('[aria-current=step]')).toContainText(`crash ${first}`);
  // In the Workbench, time passes only when you say so.
  await expect(leaders(page)).toHaveCount(0);

  await command(page, 'run settled');
  const commandInput = page.getByTestId('command-input');
  await commandInput.fill('cr');
  await expect(commandInput).toHaveAttribute('aria-expanded', 'true');
  await page.keyboard.press('Escape');
  await expect(commandInput).toHaveAttribute('aria-expanded', 'false');
  await expect(commandInput).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(commandInput).not.toBeFocused();
  expect(await leaderName(page)).not.toBe(first);
  expect(await epoch(page)).toBeGreaterThan(firstEpoch);

  await page.keyboard.press('r');
  await expect(server(page, first)).toHaveAttribute('data-life', 'up');
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.press('e');
  await expect(page.getByTestId('dialog-export')).toBeVisible();
  await tabTo(page, '[data-testid=export-tab-report]');
  await page.keyboard.press('ArrowRight');
  await tabTo(page, '[data-testid=export-trace]');
  const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')]);
  expect(download.suggestedFilename()).toContain('.trace.json');
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('dialog-export')).toHaveCount(0);
});

test('the keys of the player', async ({ page }) => {
  await openPage(page);
  await test.step('the keys for time work wherever the focus is', async () => {
    expect(await stepNumber(page)).toBe(-1);
    for (const place of ['[data-process]', '[role=slider]', '[data-testid=open-export]']) {
      await tabTo(page, place);
      await page.keyboard.press('End');
      const end = await stepNumber(page);
      await page.keyboard.press('Shift+ArrowLeft');
      expect(await stepNumber(page)).toBeLessThan(end);
      await page.keyboard.press('Home');
      expect(await stepNumber(page)).toBe(-1);
    }
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowLeft');
    expect(await stepNumber(page)).toBe(0);
  });
  await test.step('keys list all keys and change the speed', async () => {
    await page.keyboard.press(']');
    await expect(page.getByTestId('speed')).toHaveValue('2');
    await page.keyboard.press('?');
    await expect(page.getByTestId('dialog-keys')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByTestId('dialog-keys')).toHaveCount(0);
  });
});

test('space plays and pauses, even if a button has the focus', async ({ page }) => {
  await openPage(page);
  await toEnd(page);
  await leaders(page).click();
  // The menu has closed again, and its last button must not take the key.
  await page.locator('[data-verb=more]').click();
  await page.keyboard.press('Escape');
  await page.getByTestId('stepBack').click();
  const before = await stepNumber(page);
  await page.keyboard.press(' ');
  await expect(page.getByTestId('play')).toHaveAccessibleName('Pause');
  await page.keyboard.press(' ');
  await expect(page.getByTestId('play')).toHaveAccessibleName('Play');
  await expect(leaders(page)).toHaveCount(1);
  await page.getByTestId('stepBack').press('Enter');
  expect(await stepNumber(page)).toBeLessThanOrEqual(before);
});

test('the event list shows long times completely, and its first row after Home', async ({ page }) => {
  await openPage(page);
  await toEnd(page);
  await command(page, 'run 12s');
  await command(page, 'crash S1');
  await page.getByTestId('command-input').press('Escape');
  const current = page.getByTestId('events').locator('[aria-current=step]');
  await expect(current).toContainText('crash S1');
  const time = current.locator('span').first();
  await expect(time).toHaveText(/^\d\d\s\d{3}\.\d{3}$/);
  expect(await time.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBeLessThanOrEqual(0);
  await page.keyboard.press('Home');
  await expect(page.getByTestId('events').getByRole('option').first()).toHaveAttribute('data-row', '0');
  const search = page.getByTestId('events').getByRole('searchbox');
  await search.fill('vote');
  await search.press('Escape');
  await expect(search).not.toBeFocused();
  await expect(search).toHaveValue('vote');
});
