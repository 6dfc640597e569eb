import { openPage, pressInHeader, toEnd } from './ensemble-page';
import { tapInSight, upright } from './phones';
import { expect, test } from './test';

test('a write travels the client’s wire, and its receipt goes into a talk and a lecture', async ({ page }) => {
  const [client, trip] = [page.getByTestId('client'), page.getByTestId('trip')];
  const receipts = client.getByTestId('receipt');
  await openPage(page);
  await toEnd(page);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const flown = page.waitForFunction(() => document.querySelector('[data-testid=trip][transform]')?.textContent);
  await client.getByTestId('act-write').click();
  expect(await (await flown).jsonValue()).toBe('create /a');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await toEnd(page);
  await expect(trip).toHaveCount(0);
  await expect(client.getByRole('img')).toHaveAccessibleName('Client. create /a: OK');

  await pressInHeader(page, 'present');
  await expect(receipts).toHaveText(['create /aOK']);
  await expect(receipts).toBeVisible();
  await page.getByTestId('when').hover();
  await expect(receipts).toBeHidden();
  await page.keyboard.press('Escape');

  await expect(page.getByTestId('presenter')).toHaveCount(0);
  await pressInHeader(page, 'add-to-lecture');
  await page.getByTestId('lecture-take').click();
  await expect(page.getByTestId('stop-picture').getByTestId('receipt')).toBeVisible();
  await page.getByTestId('lecture-client').uncheck();
  await expect(page.getByTestId('stop-picture').getByTestId('client')).toHaveCount(0);
});

test.describe('on a phone', () => {
  test.use(upright);

  test('taps alone give a stale read from ZooKeeper, and choose another server', async ({ page }) => {
    await openPage(page);
    await toEnd(page);
    await tapInSight(page.getByTestId('act-read'));
    await tapInSight(page.getByTestId('next-question').filter({ hasText: 'misses a write' }));
    await toEnd(page);
    await expect(page.getByTestId('tag')).toHaveText('stale');
    await tapInSight(page.getByTestId('client-server'));
    await tapInSight(page.getByTestId('menu').getByRole('button', { name: 'S2' }));
    await tapInSight(page.getByTestId('act-read'));
    await expect(page.getByTestId('client-server')).toHaveAccessibleName(/^Client S2\./);
    await expect(page.getByTestId('tag')).toHaveCount(0);
  });

  test('a tap lists the older receipts, and Write stays while a view is open', async ({ page }) => {
    await openPage(page);
    await toEnd(page);
    await tapInSight(page.getByTestId('act-write'));
    await toEnd(page);
    await tapInSight(page.getByTestId('receipts'));
    await expect(page.getByTestId('menu').getByRole('listitem')).toHaveText(['create /a: OK', 'create /hello: OK']);
    await page.keyboard.press('Escape');
    await tapInSight(page.getByTestId('tab-states'));
    await expect(page.getByTestId('client')).toHaveCount(0);
    await expect(page.getByTestId('act-buttons').getByTestId('act-write')).toBeInViewport({ ratio: 1 });
  });
});
