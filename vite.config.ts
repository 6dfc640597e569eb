import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { VitePWA } from 'vite-plugin-pwa';
import { contentSecurityPolicy } from './scripts/content-security-policy.mjs';
import { lessonFolder, offline } from './scripts/offline.mjs';
import { compiledCatalogues, textChunkName } from './scripts/vite-catalogues.mjs';
import { lessonData } from './scripts/vite-lessons.mjs';
import { licences } from './scripts/vite-licences.mjs';
import { scenarioParts } from './scripts/vite-scenarios.mjs';
import { shell } from './scripts/vite-shell.mjs';

/** Adds the policy only to the built page, because the development server needs inline scripts and a web socket. */
function strictPolicy(): Plugin {
  return {
    name: 'content-security-policy',
    apply: 'build',
    transformIndexHtml: () => [
      {
        tag: 'meta',
        attrs: { 'http-equiv': 'Content-Security-Policy', content: contentSecurityPolicy },
        injectTo: 'head-prepend',
      },
    ],
  };
}

export default defineConfig({
  plugins: [
    react(),
    scenarioParts(),
    lessonData(),
    compiledCatalogues(),
    shell(),
    strictPolicy(),
    licences(),
    VitePWA(offline),
  ],
  // Relative addresses, so that dist/ can be served from any folder.
  base: './',
  // For a path that does not exist, the server answers 404. By default it would send the page.
  appType: 'mpa',
  // The package sends browsers to a build from which the bundler cannot drop the unused parts.
  resolve: { alias: { gifenc: 'gifenc/dist/gifenc.esm.js' } },
  build: {
    // The oldest browsers of docs/guide/hosting.md.
    target: ['chrome111', 'edge111', 'firefox121', 'safari16', 'ios16'],
    // A browser that cannot preload modules still loads them.
    modulePreload: { polyfill: false },
    // `scripts/check-dist.mjs` checks the sizes.
    chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
    // Vite inlines files as data: addresses. The policy allows these only for pictures.
    assetsInlineLimit: 0,
    // With one style sheet, the order of the rules does not depend on what the user has opened.
    cssCodeSplit: false,
    rolldownOptions: {
      // Do not print how long each plugin took, or that the first protocol does not load on demand.
      checks: { bundlerTimings: false, ineffectiveDynamicImport: false },
      output: {
        // Everything that the page needs first is one file, because many small files compress badly.
        codeSplitting: { groups: [{ name: 'first', tags: ['$initial'] }] },
        chunkFileNames: ({ facadeModuleId }) => {
          if (facadeModuleId?.endsWith('?lesson')) return `${lessonFolder}[name]-[hash].js`;
          const texts = textChunkName(facadeModuleId);
          return texts === null ? 'assets/[name]-[hash].js' : `assets/${texts}-[hash].js`;
        },
      },
    },
  },
  worker: { format: 'es', rolldownOptions: { checks: { bundlerTimings: false } } },
});
