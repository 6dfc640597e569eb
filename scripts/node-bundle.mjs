import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';

/**
 * Bundles a module of the source for Node, and keeps the bundle while `use` runs. For hundreds of modules,
 * this is several times as fast as Vite's module runner.
 * @type {<T>(entry: string, plugins: import('vite').PluginOption[], use: (bundle: URL) => Promise<T>) => Promise<T>}
 */
export async function withNodeBundle(entry, plugins, use) {
  const outDir = mkdtempSync(join(tmpdir(), 'ensemble-bundle-'));
  try {
    await build({
      configFile: false,
      logLevel: 'error',
      publicDir: false,
      plugins,
      ssr: { noExternal: true },
      build: {
        ssr: entry,
        outDir,
        rolldownOptions: { output: { entryFileNames: 'entry.mjs', chunkFileNames: '[name]-[hash].mjs' } },
      },
    });
    return await use(pathToFileURL(join(outDir, 'entry.mjs')));
  } finally {
    rmSync(outDir, { recursive: true, force: true });
  }
}
