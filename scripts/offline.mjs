// Makes the page installable, and lets it work without a network.

/** How the folder of pdf.js begins. The page caches it at the first PDF (src/ui/late/keep-pdfjs-offline.ts). */
export const pdfjsPrefix = 'assets/pdfjs-dist-';

/** The name of the math font begins with this. It loads with the first formula, and stays cached. */
export const mathFont = 'assets/stix-two-math-';

/** The template of an HTML file. It is never cached, because it contains the whole page again. */
export const templateFile = 'one-file.txt';

/** @type {Partial<import('vite-plugin-pwa').VitePWAOptions>} */
export const offline = {
  // A new version waits until the user accepts it (src/app/offline).
  registerType: 'prompt',
  injectRegister: false,
  manifest: {
    id: './',
    name: 'Ensemble',
    short_name: 'Ensemble',
    description: 'Watch servers elect a leader, synchronize and agree, one step at a time.',
    lang: 'en',
    start_url: './',
    scope: './',
    display: 'standalone',
    theme_color: '#fffefb',
    background_color: '#f4f2ec',
    categories: ['education'],
    icons: [
      { src: 'icons/icon-192.png', sizes: '192x192', type: 'image/png' },
      { src: 'icons/icon-512.png', sizes: '512x512', type: 'image/png' },
      { src: 'icons/maskable-512.png', sizes: '512x512', type: 'image/png', purpose: 'maskable' },
    ],
  },
  includeManifestIcons: false,
  workbox: {
    // Cache the whole page with its lessons, in both languages. A version is active only once it has all of them.
    globPatterns: ['**/*.{html,js,css,svg,woff2,wasm}', 'icons/icon-192.png'],
    // Other programs use the schemas, not the page.
    globIgnores: ['schema/**', `${mathFont}*`, `${pdfjsPrefix}*/**`],
    runtimeCaching: [
      {
        urlPattern: new RegExp(mathFont),
        handler: 'CacheFirst',
        options: { cacheName: 'math-font', matchOptions: { ignoreVary: true } },
      },
      {
        urlPattern: new RegExp(`/${pdfjsPrefix}`),
        handler: 'CacheFirst',
        options: { cacheName: 'pdfjs', matchOptions: { ignoreVary: true } },
      },
    ],
    // The query only says what to show, so ignore it. The server answers all other paths.
    ignoreURLParametersMatching: [/./],
    navigateFallback: null,
    // The first visit loads its later parts from the cache too, so that it survives a lost network and a deployment.
    clientsClaim: true,
    // It would also delete the cache of a copy in a subfolder. Without it, a new version still removes the files of the old one.
    cleanupOutdatedCaches: false,
    inlineWorkboxRuntime: true,
    sourcemap: false,
  },
};
