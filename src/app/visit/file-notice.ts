import type { PageStore } from '../../state/page/contract';
import { currentState } from '../../state/page/current-run';

let dismissLast: (() => void) | null = null;

/** Opens a file. If that fails, its notice lasts only until the next file or the next screen. */
export async function withPassingNotice(page: PageStore, open: () => Promise<boolean>): Promise<boolean> {
  dismissLast?.();
  if (await open()) return true;
  const { notice } = currentState(page);
  const dismiss = (): void => {
    unsubscribe();
    dismissLast = null;
    if (currentState(page).notice === notice) currentState(page).dismissNotice();
  };
  const unsubscribe = page.subscribe(({ where }, before) => {
    if (where.route.screen !== before.where.route.screen) dismiss();
  });
  dismissLast = dismiss;
  return false;
}
