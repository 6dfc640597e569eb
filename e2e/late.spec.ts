import { notice, pressInHeader, server, stage } from './ensemble-page';
import { expect, type Page, type Route, test } from './test';

test.use({ preloads: true });

/** The files that load after the page is usable. */
const laterFiles = /\/(?:workbench|protocol-views|scenarios|page-en-later)-[^/]*\.js$/;
const missing = (page: Page) => page.getByTestId('late-missing');
const tryAgain = (page: Page) => page.getByRole('button', { name: 'Try again' }).click();

/** Opens the page as a new visitor sees it, while only its first files load. */
async function openFirstFiles(page: Page, isBlocked = () => true): Promise<void> {
  await page.route(laterFiles, (route) => (isBlocked() ? route.abort() : route.continue()));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await expect(page.getByTestId('claim')).toBeVisible();
}

test('the user kills the leader without the Workbench, which shows an error and loads on the second attempt', async ({
  page,
}) => {
  await openFirstFiles(page);
  await page.keyboard.press('End');
  await page.locator('[data-process="S5"]').click();
  await page.locator('[data-verb="crash"]').click();
  await expect(page.getByTestId('claim')).toContainText('S5 dies');
  await page.keyboard.press('End');
  await expect(page.getByTestId('claim')).toContainText('S4 leads epoch 2');
  // Missing texts would show as their ids.
  expect(await page.locator('body').innerText()).not.toMatch(/\b[a-z-]+\.[a-z][\w.-]*[a-z]\b/i);
  await pressInHeader(page, 'workbench');
  await expect(missing(page)).toContainText('did not load');

  // Without a server, a reload would end on an error page of the browser.
  await page.route('**/', (route) => route.abort());
  await tryAgain(page);
  await expect(missing(page)).toContainText('server does not answer');
  await page.unrouteAll();
  await tryAgain(page);
  await expect(page.getByTestId('inspector')).toBeVisible();
  await expect(server(page, 'S5')).toHaveAttribute('data-life', 'down');
});

test('a dialog that does not load shows an error in a dialog, and opens even if the retry joins a failing download', async ({
  page,
}) => {
  // The error shows when the first file fails. On a slow machine or network, another one fails only after the click.
  let isBlocked = true;
  const slow = new Promise<Route>((resolve) => void page.route(/\/search-[\w-]{8}\.js$/, resolve, { times: 1 }));
  await openFirstFiles(page, () => isBlocked);
  await page.keyboard.press('/');
  await expect(page.getByTestId('dialog-early')).toContainText('did not load');
  const failing = await slow;
  isBlocked = false;
  await tryAgain(page);
  await Promise.all([page.waitForEvent('load'), failing.abort()]);
  await page.getByTestId('dialog-picker').waitFor();
});

test('a saved run whose protocol does not load stays saved, and opens after a reload', async ({ page }) => {
  await page.goto('/#scenario=raft-election&step=9');
  await page.locator('html[data-kept]').waitFor();
  await page.route(/\/raft-/, (route) => route.abort());
  await page.reload();
  await expect(notice(page)).toContainText('The run did not load');
  await page.keyboard.press('End');
  await page.unrouteAll();
  await notice(page).getByRole('button', { name: 'Reload the page' }).click();
  await expect(page).toHaveTitle(/Raft/);
  await expect(stage(page)).toHaveAttribute('data-step', '8');
});

test('the page offers a reload if it cannot start, and saves an act even if that code failed at first', async ({
  page,
}) => {
  await page.route(/\/page-en-first-/, (route) => route.abort());
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  const reload = page.locator('#not-loaded').getByRole('button', { name: 'Reload the page' });
  await reload.waitFor();
  await page.unrouteAll();
  await page.route(/\/visit-/, (route) => route.abort());
  await Promise.all([page.waitForEvent('load'), reload.click()]);
  await expect(stage(page)).toBeVisible();
  await page.keyboard.press('End');
  await page.keyboard.press('k');
  await expect(page.getByTestId('claim')).toContainText('S5 dies');
  await expect(notice(page)).toContainText('did not load');
  await page.unrouteAll();
  await page.keyboard.press('End');
  await page.keyboard.press('k');
  // While the run plays, each step removes the mark until the next save.
  await page.keyboard.press('End');
  await expect(page.locator('html')).toHaveAttribute('data-kept', { timeout: 60_000 });
});

test('an idle page loads its other parts, and the other protocols last', async ({ page }) => {
  const loaded: string[] = [];
  page.on('response', (response) => response.ok() && loaded.push(response.url()));
  const other = page.waitForRequest(/\/raft-/);
  await page.goto('/');
  await other;
  expect(loaded.filter((url) => /\/(?:workbench|visit|page-en-later)-[^/]*\.js$/.test(url))).toHaveLength(3);
  await expect(missing(page)).toHaveCount(0);
});

test('a link to a scenario loads only its own protocol', async ({ page }) => {
  await page.addInitScript('window.requestIdleCallback = () => 0');
  const texts = new Set<string>();
  page.on('request', (request) => texts.add(/([\w-]+)-en-all-/.exec(request.url())?.[1] ?? 'page'));
  await page.goto('/#scenario=raft-election&step=9');
  await page.locator('html[data-kept]').waitFor();
  // The page always starts with the first protocol.
  expect([...texts].sort()).toEqual(['page', 'raft', 'zookeeper']);
});

test('the search keeps a space that was typed just before it has loaded', async ({ page }) => {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route('**/listing-*.js', (route) => released.then(() => route.continue()));
  await Promise.all([page.waitForRequest('**/listing-*.js'), page.goto('/', { waitUntil: 'commit' })]);
  await page.keyboard.type('/compare ');
  await expect(page.getByTestId('dialog-early')).toBeVisible();
  release();
  await expect(page.getByTestId('find')).toHaveValue('compare ', { timeout: 60_000 });
});
