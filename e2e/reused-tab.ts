import { test as base } from '@playwright/test';
import { openBlank } from '../scripts/release/page';
import { neverIdle, type Page } from './test';

interface Tab {
  readonly page: Page;
  /** The global names of an empty document, when the tab was new. */
  readonly globals: string;
}

/**
 * The tests of a worker take turns in one tab, where the page starts with half the work because its scripts are compiled.
 * Each test gets an empty document, storage and history. It must not use `test.use`, `context`, listeners or init scripts.
 */
export const test = base.extend<object, { spareTabs: Tab[] }>({
  spareTabs: [({ browser: _ }, use) => use([]), { scope: 'worker' }],
  page: async ({ browser, spareTabs }, use, info) => {
    const tab = spareTabs.pop() ?? (await prepared(await browser.newPage()));
    await use(tab.page);
    // A navigation that the page has begun can interrupt the reset.
    if (info.status === 'passed' && (await reset(tab).catch(() => false))) spareTabs.push(tab);
    else await tab.page.context().close();
  },
});

const globalsOf = (page: Page): Promise<string> => page.evaluate(() => Object.keys(window).join());

async function prepared(page: Page): Promise<Tab> {
  await page.context().addInitScript(neverIdle);
  await openBlank(page);
  const globals = await globalsOf(page);
  await page.goto('about:blank');
  return { page, globals };
}

/** Returns whether the tab is as good as new. */
async function reset({ page, globals }: Tab): Promise<boolean> {
  if (page.context().pages().length > 1) return false;
  // The page saves when it is left, so this comes first.
  await openBlank(page);
  // Nothing removes a fake clock or a fake WebSocket. Each has a global name.
  if ((await globalsOf(page)) !== globals) return false;
  await page.evaluate('localStorage.clear(); sessionStorage.clear()');
  const session = await page.context().newCDPSession(page);
  await session.send('Storage.clearDataForOrigin', { origin: new URL(page.url()).origin, storageTypes: 'all' });
  await page.goto('about:blank');
  await session.send('Page.resetNavigationHistory');
  await session.detach();
  await page.unrouteAll();
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.mouse.move(-1, -1);
  return true;
}
