import type { Locator, Page } from '@playwright/test';
import { type ViewName, viewFacts } from '../src/engine/story/view-facts';

/** The view that is open below the stage. Its attribute `data-view` has the name. */
export const openView = (page: Pick<Page, 'locator'>): Locator => page.locator('.band-pane');

/** Shows a view in the band, by its tab and the list at its edge, or from the menu of a low phone. */
export async function showView(page: Page, name: ViewName): Promise<void> {
  const [tab, menu] = [page.getByTestId(`tab-${viewFacts[name].tab}`), page.getByTestId('more-views')];
  await tab.or(menu).first().waitFor();
  if ((await tab.count()) === 0) {
    await menu.click();
    return page.getByTestId(`view-${name}`).click();
  }
  // A click on the open tab would close it.
  if ((await tab.getAttribute('aria-selected')) !== 'true') await tab.click();
  if ((await openView(page).getAttribute('data-view')) !== name) await page.getByTestId(`view-${name}`).click();
}
