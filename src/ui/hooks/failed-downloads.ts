import type { Notice } from '../../engine/runs/notice';

const reason = 'NotFetched';

/** Marks an error as a failed download, so that the page does not hide bugs. */
export const notFetched = (cause: unknown): Error =>
  Object.assign(new Error('a part of the page could not be fetched', { cause }), { name: reason });

export const isNotFetched = (error: unknown): boolean => error instanceof Error && error.name === reason;

/** The notice for a download that belongs to no part of the page. */
export const missingNotice: Notice = { kind: 'error', id: 'app.late.missing', values: {}, offersReload: true };

/** Calls back if a script fails and no code handles that, so that no click is silently lost. */
export function watchDownloads(window: Window, onUnhandled: () => void): void {
  const errors = new WeakSet<Error>();
  window.addEventListener('vite:preloadError', ({ payload }) => errors.add(payload));
  window.addEventListener('unhandledrejection', (event) => {
    if (!errors.has(event.reason)) return;
    event.preventDefault();
    onUnhandled();
  });
}
