import { claim, openPage, showView, stage, stepNumber, toEnd } from './ensemble-page';
import { expect, test } from './test';

test('after the story the cluster lives, until the user pauses or prefers less motion', async ({ page }) => {
  await openPage(page, { moves: true });
  const play = page.getByTestId('play');
  await expect(play).toHaveAccessibleName('Pause');
  await toEnd(page);
  const end = await stepNumber(page);
  await expect(play).toHaveAccessibleName('Play');
  for (const key of ['ArrowLeft', ']', ']', 'Space']) await page.keyboard.press(key);
  await expect(claim(page)).toContainText('Your turn');
  await expect(play).toHaveAccessibleName('Pause');
  const first = await stage(page).innerHTML();
  await expect.poll(() => stage(page).innerHTML()).not.toBe(first);
  await showView(page, 'algorithm');
  await expect
    .poll(async () => Number(await page.getByTestId('algorithm').getAttribute('data-step')))
    .toBeGreaterThan(end);
  await play.click();
  await expect(play).toHaveAccessibleName('Play');
  await play.click();
  await expect(play).toHaveAccessibleName('Pause');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await expect(play).toHaveAccessibleName('Play');
  await play.click();
  await expect(play).toHaveAccessibleName('Pause');
  expect(await stepNumber(page)).toBe(end);
  await page.keyboard.press('Home');
  await expect.poll(() => stepNumber(page)).toBeLessThan(end);
});
