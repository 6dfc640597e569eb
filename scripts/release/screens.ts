// Maps the samples of `screens.json` to today's screens.
import type { Locator, Page } from '@playwright/test';
import { fillStorage } from './page';
import type { ScreenSample } from './samples';

/** Opens a sample, waits for its `item`, and reads the values on the screen. It reads no sentence of the page. */
export async function seenOn(
  page: Page,
  { kind, link, item, stored }: Omit<ScreenSample, 'seen'>,
): Promise<ScreenSample['seen']> {
  if (stored) await fillStorage(page, stored);
  await page.goto(`/${link}`);
  switch (kind) {
    case 'list':
      if (item)
        await page
          .getByTestId(new RegExp(`^(?:points|link-\\w+)-${item}$`))
          .first()
          .waitFor();
      return link.startsWith('#revise') ? { filter: await chosenFilter(page) } : {};
    case 'background':
      await page.getByRole('heading', { level: 1, name: item ?? '' }).waitFor();
      return {};
    case 'draft':
      return draftOn(page);
    case 'notes':
      return { text: await (await notesField(page)).inputValue() };
    case 'zoo.cfg':
      return { text: await (await zooCfgField(page)).inputValue() };
    case 'settings':
      await page.getByTestId('workbench-page').waitFor();
      return page
        .locator('html')
        .evaluate(({ lang, dataset }: HTMLElement) => ({ language: lang, theme: dataset.theme }));
  }
}

const chosenFilter = (page: Page): Promise<string | undefined> =>
  page
    .locator('[data-testid^=revise-][aria-pressed=true]')
    .evaluate(({ dataset }) => dataset.testid?.replace('revise-', ''));

const draftOn = async (page: Page): Promise<ScreenSample['seen']> => ({
  title: await page.locator('.study-teacher input.field').first().inputValue(),
  goal: await page.getByTestId('study-goal').inputValue(),
  hidden: await page.getByTestId('study-hidden').inputValue(),
  pasted: await page.getByTestId('study-codes').inputValue(),
  isHomework: await page.getByTestId('study-kind-homework').isChecked(),
  questions: await page.locator('.study-choice input:checked').count(),
});

/** Presents the run from its start, and opens the window of the speaker. */
export async function notesField(page: Page): Promise<Locator> {
  await page.locator('html[data-kept]').waitFor();
  await page.keyboard.press('s');
  await page.getByTestId('presenter-notes').waitFor();
  await page.keyboard.press('Home');
  const [notes] = await Promise.all([page.waitForEvent('popup'), page.getByTestId('presenter-notes').press('Enter')]);
  await notes.getByTestId('notes-now').waitFor();
  return notes.getByRole('textbox');
}

/** The Workbench must be open. */
export async function zooCfgField(page: Page): Promise<Locator> {
  await page.getByTestId('open-overview-zoo-cfg').click();
  return page.getByTestId('dialog-zoo-cfg').getByRole('textbox');
}
