import react from '@vitejs/plugin-react';
import { defineConfig, normalizePath, type Plugin } from 'vite';
import { VitePWA } from 'vite-plugin-pwa';
import { contentSecurityPolicy } from './scripts/content-security-policy.mjs';
import { offline } from './scripts/offline.mjs';
import { oneFile } from './scripts/one-file/pack-page.mjs';
import { builtData, isLessonModule } from './scripts/vite-built.mjs';
import { compiledCatalogues, textChunkName } from './scripts/vite-catalogues.mjs';
import { licences } from './scripts/vite-licences.mjs';
import { pageStyles } from './scripts/vite-page-styles.mjs';
import { pdfjs } from './scripts/vite-pdfjs.mjs';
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

/**
 * Each of these is one file with all its imports, except those that an earlier one has. Otherwise a screen would load dozens of tiny files,
 * six at a time. A part that shares one module with such a file loads all of it, so shared modules come first. `e2e/loading.spec.ts` checks the result.
 */
const together = Object.entries({
  visit:
    /\/(?:visit\/index|page-bars|offline\/start|load-run|open-link|use-(?:when-)?loaded|use-heading|screen-title|in-language|picture-room|base-32|save-file)\.tsx?$/,
  'course-page': /\/(?:course-page|lecture-phrases|browser-wire|class\/(?:model\/)?(?:messages|line|pieces))\.tsx?$/,
  strip: /\/strip-picture\.tsx$/,
  course: /\/(?:app\/course-frame|around\/links|storage-notes|reading-on)\.tsx?$/,
  'stage-parts':
    /\/(?:presenter-(?:frame|bar)|printed-stage|logs\/log-table|partition-dialog|offer-scissors|study-player|own-acts|use-print|use-deselect|load-inside)\.tsx?$/,
  lesson: /\/(?:shipped-lesson|talk-frame|perform-lesson)\.tsx?$/,
}).map(([name, pattern]) => ({ name, test: (id: string) => pattern.test(normalizePath(id)) }));

/** GitHub Pages drops a file whose name begins with an underscore, as that of a library's module can. */
const publishedName = (name: string): string => name.replace(/^_+/, '');

export default defineConfig({
  plugins: [
    react(),
    scenarioParts(),
    builtData(),
    compiledCatalogues(),
    pageStyles(),
    pdfjs(),
    shell(),
    strictPolicy(),
    licences(),
    oneFile(),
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
        codeSplitting: { groups: [{ name: 'first', tags: ['$initial'] }, ...together] },
        chunkFileNames: ({ facadeModuleId, name }) => {
          if (isLessonModule(facadeModuleId)) return 'assets/lessons/[name]-[hash].js';
          return `assets/${textChunkName(facadeModuleId) ?? publishedName(name)}-[hash].js`;
        },
      },
    },
  },
  worker: {
    format: 'es',
    rolldownOptions: {
      checks: { bundlerTimings: false },
      // WebKit evaluates the entry of a worker again if a chunk imports it. So the entry must share no module with them.
      output: {
        codeSplitting: { groups: [{ name: 'shared', tags: ['$initial'], test: (id) => !id.endsWith('worker.ts') }] },
      },
    },
  },
});
