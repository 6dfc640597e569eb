import { fillStorage, openBlank, readStorage, untilOpened } from '../scripts/release/page';
import { inWorkbench } from './ensemble-page';
import { expect, test } from './test';

test.describe.configure({ mode: 'serial' });

let used = null;

test('a test leaves data, a script and a small window behind', async ({ page, context }) => {
  used = context;
  await fillStorage(page, { localStorage: { a: 'b' }, indexedDB: [{ name: 'a', store: 'b', records: [['c', 'd']] }] });
  await page.addInitScript('window.left = 1');
  await page.setViewportSize({ width: 800, height: 600 });
  await page.goto('/#scenario=main-job&step=1');
  await untilOpened(page);
  expect(await page.evaluate('sessionStorage.length')).toBeGreaterThan(0);
});

test('the next test gets that context without any of them', async ({ page, context }) => {
  expect(context === used).toBe(true);
  expect(await page.evaluate('history.length')).toBe(1);
  expect(await readStorage(page)).toEqual({ localStorage: {}, indexedDB: [] });
  expect(await page.evaluate('[sessionStorage.length, window.left, innerWidth]')).toEqual([0, undefined, 1440]);
});

test.describe('with a stored state', () => {
  test.use(inWorkbench);

  for (const turn of ['first', 'second'])
    test(`the ${turn} test finds only that state, and removes it`, async ({ page, context }) => {
      expect(context === used).toBe(turn === 'second');
      used = context;
      expect((await readStorage(page)).localStorage).toEqual({ 'ensemble.workbench': 'on' });
      await page.evaluate('localStorage.clear()');
    });
});

const lastingChanges = {
  'stops the clock': (page) => page.clock.setFixedTime(0),
  'fakes WebSocket': (page) => page.routeWebSocket(/./, () => undefined),
  'adds a script to the context': (page) => page.context().addInitScript('window.left = 1'),
  'visits another origin': (page) => page.goto(page.url().replace('127.0.0.1', 'localhost')),
};

async function expectNewContext(page) {
  expect(page.context() === used).toBe(false);
  used = page.context();
  await openBlank(page);
  expect(await page.evaluate('Date.now()')).toBeGreaterThan(0);
  expect(await page.evaluate('String(WebSocket)')).toContain('[native code]');
}

for (const [change, make] of Object.entries(lastingChanges))
  test(`the next test gets another context, and ${change}`, async ({ page }) => {
    await expectNewContext(page);
    await make(page);
  });

test('the last test gets another context too', ({ page }) => expectNewContext(page));
