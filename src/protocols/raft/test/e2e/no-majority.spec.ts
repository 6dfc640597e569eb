import { expect, test } from '../../../../../e2e/test';

test('without a majority, Play lets the terms rise, and revives nobody', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/#scenario=raft-election');
  await expect(page.locator('[data-wire="whole"]')).toHaveCount(4);
  for (const key of ['End', 'k', 'End', 'k', 'End']) await page.keyboard.press(key);
  await expect(page.getByTestId('over')).toContainText('Paused');
  await page.getByTestId('speed').selectOption('8');
  await page.getByTestId('play').click();
  await expect(page.locator('[data-life="up"]').first()).toHaveAccessibleName(/term [1-9]\d\b/, { timeout: 30_000 });
  await expect(page.locator('[data-life="down"]')).toHaveCount(3);
  expect(await page.locator('.chapter-knob').getAttribute('style')).toContain('translateX(100%)');
});
