import { useEffect } from 'react';

/** Opens the print dialog of the browser, and calls `done` when it has closed. */
export function usePrint(done: () => void): void {
  useEffect(() => {
    // Paper is white.
    const { dataset } = document.documentElement;
    const { theme = 'light' } = dataset;
    dataset.theme = 'light';
    window.addEventListener('afterprint', done);
    // Not during the effect, because the dialog blocks.
    const timer = setTimeout(() => window.print());
    return () => {
      dataset.theme = theme;
      clearTimeout(timer);
      window.removeEventListener('afterprint', done);
    };
  }, [done]);
}
