// Builds the command into lib/, with all its libraries. So the package has no dependencies.
import { chmodSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';
import { defineConfig, type Plugin } from 'vite';
import { licenceFile } from './scripts/vite-licences.mjs';
import { sourceAddresses } from './scripts/vite-source-addresses.mjs';
import { withoutPageParts } from './scripts/vite-without-page-parts.mjs';
import { wsWithoutAddons } from './scripts/ws-without-addons.mjs';

/** The package can be installed anywhere. */
const relativeAddress = (file: string, outDir: string): string =>
  relative(outDir, file).split(sep).map(encodeURIComponent).join('/');

/** npx sets the mode only when it first links a checkout, and each build writes a new file. */
function executable(): Plugin {
  return { name: 'executable', writeBundle: ({ dir = '' }) => chmodSync(resolve(dir, 'ensemble.js'), 0o755) };
}

export default defineConfig({
  plugins: [sourceAddresses(relativeAddress), withoutPageParts(), executable()],
  logLevel: 'warn',
  publicDir: false,
  define: wsWithoutAddons,
  ssr: { noExternal: true },
  build: {
    ssr: 'src/cli/main.ts',
    outDir: 'lib',
    target: 'node20',
    license: { fileName: licenceFile },
    rolldownOptions: {
      checks: { bundlerTimings: false },
      output: {
        // All files are in one folder, which `sourceAddresses` relies on.
        entryFileNames: 'ensemble.js',
        chunkFileNames: '[name]-[hash].js',
        postBanner: ({ isEntry }) => (isEntry ? '#!/usr/bin/env node' : ''),
      },
    },
  },
});
