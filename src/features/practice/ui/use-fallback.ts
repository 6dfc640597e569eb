import { useEffect } from 'react';
import type { Route } from '../../../state/page/route';
import { useStudy } from './use-study';

/** Replaces a screen whose subject this browser does not have, and says so. With null, the screen stays. */
export function useFallback(route: Route | null, noticeId: string): void {
  const { main, store } = useStudy();
  useEffect(() => {
    if (route === null) return;
    main.getState().navigate(route, { isRedirect: true });
    store.setState({ notice: { id: noticeId, values: {}, isError: true } });
  }, [main, store, route, noticeId]);
}
