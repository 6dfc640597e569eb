import { useSyncExternalStore } from 'react';

/** As in run-menu.css. The style sheet hides the row of tabs, so that the first picture fits every width. */
const narrowWindow = (): MediaQueryList => window.matchMedia('(max-width: 1180px)');

function subscribe(listener: () => void): () => void {
  const query = narrowWindow();
  query.addEventListener('change', listener);
  return () => query.removeEventListener('change', listener);
}

/** Whether the header has no room for the tabs of the protocols. */
export const useIsNarrow = (): boolean =>
  useSyncExternalStore(
    subscribe,
    () => narrowWindow().matches,
    () => false,
  );
