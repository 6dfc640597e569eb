import { createStore } from 'zustand/vanilla';
import type { PageStore } from './contract';
import { followCurrentRun } from './current-run';
import { addressOf } from './routes';

/** The query and the fragment of a link that did not open. The page can be an old cached one, so an update might open it. */
export const unreadLink = createStore<string | null>(() => null);

/** Keeps such a link until the user acts, or opens another run or screen. */
export function keepUnreadLink(page: PageStore, link: string): void {
  unreadLink.setState(link);
  const drop = (): void => unreadLink.setState(null);
  const stops: readonly (() => void)[] = [
    followCurrentRun(page, (now, before) => {
      if (now.undoable !== before.undoable || now.scenario !== before.scenario) drop();
    }),
    page.subscribe((now, before) => {
      if (addressOf(now.where.route) !== addressOf(before.where.route)) drop();
    }),
    unreadLink.subscribe(() => {
      for (const stop of stops) stop();
    }),
  ];
}
