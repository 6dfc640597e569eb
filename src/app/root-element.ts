import type { PageStore } from '../state/page/contract';
import { followTitle } from './follow-title';
import { forcedColours, prefersDark, themeSeen } from './theme-seen';

/** Keeps the theme, the language and the title of the document up to date. */
export function followRoot(page: PageStore, window: Window): void {
  const { document } = window;
  followTheme(page, document.documentElement, window);
  followLanguage(page, document.documentElement);
  followTitle(page, document);
}

/** Sets `data-theme` of the root element to the chosen theme, or the system's. */
function followTheme(page: PageStore, root: HTMLElement, window: Window): void {
  const apply = (): void => {
    root.dataset.theme = themeSeen(page.getState().theme, window);
  };
  for (const query of [prefersDark, forcedColours]) window.matchMedia(query).addEventListener('change', apply);
  page.subscribe((state, before) => {
    if (state.theme !== before.theme) apply();
  });
  apply();
}

/** Sets `lang` of the root element to the user's language, for screen readers and fonts. */
function followLanguage(page: PageStore, root: HTMLElement): void {
  root.lang = page.getState().language;
  page.subscribe((state, before) => {
    if (state.language !== before.language) root.lang = state.language;
  });
}
