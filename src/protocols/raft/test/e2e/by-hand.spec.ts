import { violationsIn } from '../../../../../e2e/accessibility';
import { leaders, server } from '../../../../../e2e/ensemble-page';
import { expect, test } from '../../../../../e2e/test';

test('a lecturer elects a leader by hand', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/#scenario=raft-election');
  await expect(server(page, 'S2')).toBeVisible();
  await page.keyboard.press('Home');
  await page.getByTestId('speed').selectOption('by-hand');
  const waiting = (name: RegExp) => page.getByTestId('queues').getByRole('button', { name });
  const choose = (name: string) => page.getByTestId('menu').getByRole('button', { name, exact: true }).click();

  await server(page, 'S2').locator('.ring').click();
  await waiting(/to S5/).click();
  await expect(page.getByTestId('message-fields')).toContainText('lastLogTerm');
  expect(await violationsIn(page, { part: '[data-testid=queues], .acts' })).toEqual([]);
  await choose('Lose');
  await waiting(/to S1/).click();
  await choose('Deliver all three');
  await expect(waiting(/to S2/)).toHaveCount(3);
  await page.getByTestId('undo-choice').click();
  await expect(waiting(/^S2: RequestVote/)).toHaveCount(3);

  await waiting(/to S4/).press('Enter');
  await page.keyboard.press('Enter');
  await expect(waiting(/to S1/)).toBeFocused();
  await page.keyboard.press('PageDown');
  await expect(waiting(/^S2: RequestVote/)).toHaveAccessibleName(/to S3/);

  await page.keyboard.press('s');
  await expect(page.locator('.presenter-signs')).toHaveText('By hand');
  for (const count of [0, 0, 1]) {
    await page.keyboard.press('PageDown');
    await expect(leaders(page)).toHaveCount(count);
  }
  await page.keyboard.press('h');
  await expect(page.getByTestId('queues')).toHaveCount(0);
});
