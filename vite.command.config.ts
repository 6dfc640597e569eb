// Builds the command into lib/, with all its libraries. So the package has no dependencies.
import { chmodSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, relative, resolve, sep } from 'node:path';
import { defineConfig, type Plugin } from 'vite';
import { copiedLibraries, licences } from './scripts/vite-licences.mjs';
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

/** The command finds its workers by their names, and QuickJS finds its WebAssembly next to itself. */
function workerFiles(): Plugin {
  const wasm = createRequire(import.meta.url).resolve('@jitl/quickjs-wasmfile-release-sync/wasm');
  return {
    name: 'worker-files',
    buildStart() {
      for (const name of ['sandbox-worker', 'progress-worker']) {
        const id = resolve(this.environment.config.root, `src/cli/${name}.ts`);
        this.emitFile({ type: 'chunk', id, fileName: `${name}.js` });
      }
      this.emitFile({ type: 'asset', fileName: basename(wasm), source: readFileSync(wasm) });
    },
  };
}

export default defineConfig({
  plugins: [
    sourceAddresses(relativeAddress),
    withoutPageParts(),
    workerFiles(),
    licences(copiedLibraries),
    executable(),
  ],
  logLevel: 'warn',
  publicDir: false,
  define: wsWithoutAddons,
  ssr: { noExternal: true },
  build: {
    ssr: 'src/cli/main.ts',
    ssrEmitAssets: true,
    outDir: 'lib',
    target: 'node26',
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
