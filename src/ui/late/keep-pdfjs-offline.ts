import { isOneFile } from '../../state/page/one-file';

const cacheName = 'pdfjs';

/**
 * Caches pdf.js, which a first visit leaves out, and removes its other versions. `scripts/offline.mjs` makes the service worker
 * answer from this cache. Without a network or a service worker, nothing changes.
 */
export async function keepPdfjsOffline(
  window: Window,
  pdfjsFolder: string,
  when: 'from now on' | 'if kept',
): Promise<void> {
  if (isOneFile()) return;
  try {
    // In a sandboxed frame, reading `caches` throws.
    const { caches, document, navigator } = window;
    if (when === 'if kept' && !(await caches.has(cacheName))) return;
    const cache = await caches.open(cacheName);
    await navigator.serviceWorker.ready;
    const list = `${pdfjsFolder}files.json`;
    const paths: readonly string[] = await (await fetch(new URL(list, document.baseURI))).json();
    const wanted = paths.map((path) => new URL(path, document.baseURI).href);
    const kept = (await cache.keys()).map(({ url }) => url);
    // One at a time, because dozens at once make the page stutter. A lost network then also keeps the earlier ones.
    for (const url of wanted) if (!kept.includes(url)) await cache.add(url);
    // Another copy of the page can be in another folder of this host.
    const folder = new URL('assets/', document.baseURI).href;
    await Promise.all(
      kept.filter((url) => url.startsWith(folder) && !wanted.includes(url)).map((url) => cache.delete(url)),
    );
  } catch {
    // The next visit tries again.
  }
}
