import { createTranslator } from '../engine/i18n/translator';
import type { PageStore } from '../state/page/contract';
import { currentState, followCurrentRun } from '../state/page/current-run';
import { isOneFile } from '../state/page/one-file';
import { factsOf } from '../state/page/routes';

/** Shows the screen, or the current run, in the title of the window. */
export function followTitle(page: PageStore, document: Document): void {
  // An HTML file keeps its own title for a run, because that names what its author did.
  const titleOfFile = isOneFile() ? document.title : null;
  const withName = (title: string): string => `${title} – Ensemble`;
  const apply = (): void => {
    const { heading, where, language } = page.getState();
    const { titleId } = factsOf(where.route);
    if (titleId === null) document.title = titleOfFile ?? withName(currentState(page).title);
    else document.title = withName(heading ?? createTranslator(language)(titleId));
  };
  followCurrentRun(page, (state, before) => {
    if (state.title !== before.title) apply();
  });
  page.subscribe(({ heading, where, language }, before) => {
    if (heading !== before.heading || where.route !== before.where.route || language !== before.language) apply();
  });
  apply();
}
