import { afterEach, expect, it, vi } from 'vitest';
import { keepPdfjsOffline } from './keep-pdfjs-offline';

afterEach(() => vi.unstubAllGlobals());

it('caching goes on in the next visit where the network was lost, and only then drops the older version', async () => {
  const folder = 'http://localhost/assets/';
  const kept = new Set([`${folder}old.js`]);
  const names = () => [...kept].map((url) => url.slice(folder.length));
  let requests = 0;
  const cache = {
    keys: async () => [...kept].map((url) => ({ url })),
    add: async (url) => (++requests === 2 ? Promise.reject(new TypeError('offline')) : kept.add(url)),
    delete: async (url) => kept.delete(url),
  };
  const window = {
    caches: { open: async () => cache },
    document: { baseURI: 'http://localhost/' },
    navigator: { serviceWorker: {} },
  };
  vi.stubGlobal('fetch', async () => Response.json(['assets/a.js', 'assets/b.js', 'assets/c.js']));
  await keepPdfjsOffline(window, 'assets/', 'from now on');
  expect(names()).toEqual(['old.js', 'a.js']);
  await keepPdfjsOffline(window, 'assets/', 'from now on');
  expect(names()).toEqual(['a.js', 'b.js', 'c.js']);
  expect(requests).toBe(4);
});
