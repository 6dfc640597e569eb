import { fillStorage, readStorage, untilOpened } from '../scripts/release/page';
import { test } from './reused-tab';
import { expect, type Page } from './test';

test.describe.configure({ mode: 'serial' });

let used: Page;

test('a test leaves data in a reused tab', async ({ page }) => {
  used = page;
  await fillStorage(page, { localStorage: { a: 'b' }, indexedDB: [{ name: 'a', store: 'b', records: [['c', 'd']] }] });
  await page.goto('/#scenario=main-job&step=1');
  await untilOpened(page);
  expect(await page.evaluate('sessionStorage.length')).toBeGreaterThan(0);
});

test('the next test gets that tab without any data, and stops its clock', async ({ page }) => {
  expect(page === used).toBe(true);
  expect(await page.evaluate('history.length')).toBe(1);
  expect(await readStorage(page)).toEqual({ localStorage: {}, indexedDB: [] });
  expect(await page.evaluate('sessionStorage.length')).toBe(0);
  await page.clock.setFixedTime(0);
});

test('the next test has the real clock, and fakes WebSocket', async ({ page }) => {
  expect(await page.evaluate('Date.now()')).toBeGreaterThan(0);
  await page.routeWebSocket(/./, () => undefined);
});

test('the next test has the real WebSocket', async ({ page }) => {
  expect(await page.evaluate('String(WebSocket)')).toContain('[native code]');
});
