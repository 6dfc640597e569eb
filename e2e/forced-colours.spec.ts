import { openPage } from './ensemble-page';
import { expect, test } from './test';

test('forced colours keep the sign on Play, the drawings and a choice visible', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('ensemble.theme', 'light'));
  await openPage(page);
  const play = page.getByTestId('play');
  const [black, white] = ['rgb(0, 0, 0)', 'rgb(255, 255, 255)'];
  for (const [colorScheme, disc, sign] of [
    ['light', black, white],
    ['dark', white, black],
  ]) {
    await page.emulateMedia({ forcedColors: 'active', colorScheme });
    await expect(play).toHaveCSS('background-color', disc);
    await expect(play.locator('path')).toHaveCSS('fill', sign);
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
  }
  await page.goto('/#lesson=figure-8&stop=can-s5-win');
  const option = page.getByTestId('lesson-option').first();
  await option.click();
  await expect(option).toHaveCSS('border-top-style', 'double');
});
