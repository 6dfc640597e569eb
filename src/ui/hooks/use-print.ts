import { useEffect } from 'react';

/** Opens the print dialog of the browser, and calls `done` when it has closed. A browser names a PDF after the `title`. */
export function usePrint(done: () => void, title?: string): void {
  useEffect(() => {
    // Paper is white.
    const { dataset } = document.documentElement;
    const { theme = 'light' } = dataset;
    dataset.theme = 'light';
    const pageTitle = document.title;
    if (title !== undefined) document.title = title;
    window.addEventListener('afterprint', done);
    // Not during the effect, because the dialog blocks.
    const timer = setTimeout(() => window.print());
    return () => {
      dataset.theme = theme;
      if (title !== undefined) document.title = pageTitle;
      clearTimeout(timer);
      window.removeEventListener('afterprint', done);
    };
  }, [done, title]);
}
