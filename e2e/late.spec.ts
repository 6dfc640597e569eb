import { expect, type Page, test } from '@playwright/test';
import { openPage, stage } from './ensemble-page';

/** The files that load after the page is usable. */
const laterFiles = /\/(?:later-parts|scenarios|[\w-]+-en-later)-[^/]*\.(?:js|css)$/;
const missing = (page: Page) => page.getByTestId('late-missing');

/** Opens the page as a new visitor sees it, while only its first files load. */
async function openFirstFiles(page: Page): Promise<void> {
  await page.route(laterFiles, (route) => route.abort());
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await expect(page.getByTestId('claim')).toBeVisible();
}

test('the story and killing the leader do not wait for the Workbench', async ({ page }) => {
  await openFirstFiles(page);
  await page.keyboard.press('End');
  await page.locator('[data-process="S5"]').click();
  await page.locator('[data-verb="crash"]').click();
  await expect(page.getByTestId('claim')).toContainText('S5 dies');
  await page.keyboard.press('End');
  await expect(page.getByTestId('claim')).toContainText('2.1 is committed');
  // Missing texts would show as their ids.
  expect(await page.locator('body').innerText()).not.toMatch(/\b[a-z-]+\.[a-z][\w.-]*[a-z]\b/i);
});

test('a part that does not load shows an error, and loads when the user tries again', async ({ page }) => {
  await openFirstFiles(page);
  await page.getByTestId('workbench').click();
  await expect(missing(page).first()).toContainText('did not load');
  await page.unroute(laterFiles);
  await page.getByRole('button', { name: 'Try again' }).first().click();
  await expect(stage(page)).toBeVisible();
});

test('a dialog that does not load shows an error in a dialog', async ({ page }) => {
  await openFirstFiles(page);
  await page.keyboard.press('/');
  const dialog = page.getByTestId('dialog-early');
  await expect(dialog).toContainText('did not load');
  await page.unroute(laterFiles);
  await dialog.getByRole('button', { name: 'Try again' }).click();
  await expect(page.getByTestId('dialog-picker')).toBeVisible();
});

test('the page loads its other parts when it is idle', async ({ page }) => {
  const fetched = ['later-parts', 'visit', 'page-en-later'].map((name) =>
    page.waitForResponse((response) => response.url().includes(`/${name}-`) && response.ok()),
  );
  await openPage(page);
  await Promise.all(fetched);
  await expect(missing(page)).toHaveCount(0);
});

test('a first visit loads the other protocols last, but before the user asks for them', async ({ page }) => {
  const loaded: string[] = [];
  page.on('requestfinished', (request) => loaded.push(request.url()));
  const other = page.waitForRequest(/\/raft-/);
  await openPage(page);
  await other;
  expect(loaded.filter((url) => /\/(?:later-parts|visit)-[^/]*\.js$/.test(url))).toHaveLength(2);
});

test('the search keeps a space that was typed just before it has loaded', async ({ page }) => {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route('**/later-parts-*.js', (route) => released.then(() => route.continue()));
  await Promise.all([page.waitForRequest('**/later-parts-*.js'), page.goto('/', { waitUntil: 'commit' })]);
  await page.keyboard.type('/compare ');
  await expect(page.getByTestId('dialog-early')).toBeVisible();
  release();
  await expect(page.getByTestId('find')).toHaveValue('compare ', { timeout: 60_000 });
});
