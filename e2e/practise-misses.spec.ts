import { packMisses } from '../src/features/class/model/misses';
import { expect, test } from './test';

test('a screen of the course can start a round', async ({ page }) => {
  const miss = {
    question: 'Who wins?',
    chosen: 'S1',
    right: 'S2',
    practice: ['after-a-restart'],
    at: 1_700_000_000_000,
  };
  await page.goto(`/#misses=${packMisses([miss])}`);
  await page.getByTestId('class-practise').click();
  await expect(page).toHaveURL(/#round=practice/);
});
