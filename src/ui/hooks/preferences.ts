import { otherThan } from '../../engine/i18n/languages';
import { loadTexts } from '../../engine/i18n/load-texts';
import type { PageStore } from '../../state/page/contract';
import { currentState } from '../../state/page/current-run';
import { missingNotice } from './failed-downloads';

/**
 * Switches to the other language after its texts have loaded. If they do not load, the page keeps its language and says so. The next
 * click tries again.
 */
export function turnLanguage(page: PageStore): void {
  const { language, setLanguage } = page.getState();
  const other = otherThan(language);
  loadTexts(other).then(
    () => setLanguage(other),
    () => currentState(page).tell(missingNotice),
  );
}

/** The visible theme. The root element has it, whether the user or the system chose it. */
export const shownTheme = (): 'light' | 'dark' =>
  document.documentElement.dataset.theme === 'dark' ? 'dark' : 'light';

export const turnTheme = (page: PageStore): void =>
  page.getState().setTheme(shownTheme() === 'dark' ? 'light' : 'dark');
