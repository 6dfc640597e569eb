import { createTranslator } from '../engine/i18n/translator';
import type { PageStore } from '../state/page/contract';
import { currentState, followCurrentRun } from '../state/page/current-run';
import { isOneFile } from '../state/page/one-file';
import { factsOf } from '../state/page/routes';

/** Shows the screen, or the current run, in the title of the window. An HTML file keeps its own title for a run, because that names what its author did. */
export function followTitle(page: PageStore, document: Document): void {
  const titleOfFile = isOneFile() ? document.title : null;
  const apply = (): void => {
    const { heading, where, language } = page.getState();
    const { titleId } = factsOf(where.route);
    const title = titleId === null ? currentState(page).title : (heading ?? createTranslator(language)(titleId));
    document.title = (titleId === null ? titleOfFile : null) ?? `${title} – Ensemble`;
  };
  followCurrentRun(page, (state, before) => {
    if (state.title !== before.title) apply();
  });
  page.subscribe(({ heading, where, language }, before) => {
    if (heading !== before.heading || where.route !== before.where.route || language !== before.language) apply();
  });
  apply();
}
