import type { PageStore } from '../state/page/contract';
import { dueCount } from '../state/page/due-count';
import { memoryOver } from '../state/page/memory';

/** Counts what is due now, on each new screen, and when the user returns to the tab. Only a user who has practised loads the scheduler. */
export function followDue(page: PageStore): void {
  const count = async (): Promise<void> => {
    const { read } = memoryOver(() => window.localStorage);
    const stored = { progress: read('progress'), shown: read('study.shown') };
    if (stored.progress === null && stored.shown === null) return;
    // A reminder that does not load is not worth a notice.
    const loaded = await import('./count-due').catch(() => null);
    if (loaded) dueCount.setState(loaded.countDue(stored));
  };
  page.subscribe(({ where }, before) => {
    if (where.route.screen !== before.where.route.screen) void count();
  });
  document.addEventListener('visibilitychange', count);
  void count();
}
