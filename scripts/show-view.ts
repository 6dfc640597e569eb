import type { Page } from '@playwright/test';

/** Shows a view in the band, by its tab or from the menu of those that have none. */
export async function showView(page: Page, name: string): Promise<void> {
  const [tab, more] = [page.getByTestId(`view-${name}`), page.getByTestId('more-views')];
  await tab.or(more).first().waitFor();
  if ((await tab.count()) === 0) await more.first().click();
  await tab.first().click();
}
