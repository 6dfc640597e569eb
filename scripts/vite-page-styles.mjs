import { fileURLToPath } from 'node:url';
import { runnerImport } from 'vite';

const source = fileURLToPath(new URL('../src/ui/layout/page-styles.ts', import.meta.url));

/**
 * Writes the numbers of the layout into story.css, so that no style sheet has to repeat them.
 * @type {() => import('vite').Plugin}
 */
export function pageStyles() {
  return {
    name: 'page-styles',
    enforce: 'pre',
    transform: {
      filter: { id: /\/src\/ui\/layout\/story\.css$/ },
      async handler(styles) {
        /** @type {{ module: typeof import('../src/ui/layout/page-styles'), dependencies: string[] }} */
        const { module, dependencies } = await runnerImport(source, { configFile: false, logLevel: 'error' });
        for (const file of [source, ...dependencies]) this.addWatchFile(file);
        return { code: module.pageStyles + styles, map: null };
      },
    },
  };
}
