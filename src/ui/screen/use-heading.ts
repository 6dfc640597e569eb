import { useEffect } from 'react';
import { usePageStore } from '../../state/page/use-page';

/** Names the window while the caller is on the page. Null leaves the title of the route. */
export function useHeading(heading: string | null): void {
  const page = usePageStore();
  useEffect(() => {
    page.setState({ heading });
    return () => page.setState({ heading: null });
  }, [page, heading]);
}
