import { openPage } from './ensemble-page';
import { expect, test } from './test';

test('forced colours keep the sign on Play, the drawings and a choice visible', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('ensemble.theme', 'light'));
  await openPage(page);
  const play = page.getByTestId('play');
  const [black, white] = ['rgb(0, 0, 0)', 'rgb(255, 255, 255)'];
  for (const [colorScheme, ink, paper] of [
    ['light', black, white],
    ['dark', white, black],
  ]) {
    await page.emulateMedia({ forcedColors: 'active', colorScheme });
    await expect(play).toHaveCSS('box-shadow', `${ink} 0px 0px 0px 1.5px inset`);
    await expect(play.locator('path')).toHaveCSS('fill', ink);
    await expect(play).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
    await expect(page.getByTestId('story')).toHaveCSS('background-color', paper);
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
  }
  await page.goto('/#lesson=figure-8&stop=can-s5-win');
  const option = page.getByTestId('lesson-option').first();
  await option.click();
  await expect(option).toHaveCSS('border-top-style', 'double');
});
