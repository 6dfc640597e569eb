import { command, exported, inWorkbench, notice, openPage, toEnd } from './ensemble-page';
import { expect, test } from './test';

test.use(inWorkbench);

test('a link opens a trace from the same server, and reports an error for another host', async ({ page }) => {
  await openPage(page);
  await toEnd(page);
  await command(page, 'crash S1');
  const { text } = await exported(page, 'trace');
  await command(page, 'crash S2');
  await page.route('**/runs/monday.trace.json', (route) =>
    route.fulfill({ body: text, contentType: 'application/json' }),
  );
  await page.goto('/#trace=runs/monday.trace.json');
  await expect(notice(page)).toContainText(/monday is open/);
  expect((await exported(page, 'trace')).text).toBe(text);

  await page.goto('/#trace=https://example.org/a.json');
  await expect(notice(page)).toContainText(/another host/);
  await page.goto('/#trace=runs/none.json');
  await expect(notice(page)).toContainText(/did not load/);
  await page.goto('/#trace=%');
  await expect(notice(page)).toContainText('%');
});

test('cancelling a long replay keeps the current run', async ({ page }) => {
  await openPage(page);
  await toEnd(page);
  await command(page, 'crash S1');
  const { text } = await exported(page, 'trace');
  await page.route('**/long.txt', (route) => route.fulfill({ body: 'run 10ms\n'.repeat(4000) }));
  // This clock makes every computer slow.
  await page.evaluate(() => {
    let now = performance.now();
    performance.now = () => (now += 100);
    location.hash = '#trace=long.txt';
  });
  const dialog = page.getByRole('dialog', { name: 'Replaying a long run' });
  await expect(dialog.getByRole('progressbar')).toHaveAttribute('value', /^0\./);
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await expect(notice(page)).toContainText('You cancelled');
  await page.evaluate('delete performance.now');
  expect((await exported(page, 'trace')).text).toBe(text);
});
