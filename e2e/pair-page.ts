import { expect, type Locator, type Page } from '@playwright/test';
import { openScenario } from './ensemble-page';

export const run = (page: Page, number: 1 | 2): Locator => page.getByTestId(`run-${number}`);
export const processIn = (page: Page, number: 1 | 2, name: string): Locator =>
  run(page, number).locator(`[data-process="${name}"]`);
/** The instant of the playhead, in microseconds, as a run shows it. */
export const timeIn = async (page: Page, number: 1 | 2): Promise<number> =>
  Number(await run(page, number).getByRole('slider').first().getAttribute('aria-valuenow'));

/** Opens a scenario, and next to it the one that its author chose for comparison. */
export async function openPair(page: Page, scenario: string): Promise<void> {
  await openScenario(page, scenario);
  await putBeside(page);
}

/** Opens that second run next to the present one. */
export async function putBeside(page: Page): Promise<void> {
  await page.keyboard.press('v');
  await expect(page.getByRole('radio', { name: 'made for this comparison' })).toBeChecked();
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('pair')).toBeVisible();
}
