import { fileURLToPath } from 'node:url';
import { runnerImport } from 'vite';

const source = fileURLToPath(new URL('../src/ui/layout/page-styles.ts', import.meta.url));

/**
 * Writes the numbers of the layout into story.css, and replaces the names of media queries, so that no style sheet has to repeat them.
 * @type {() => import('vite').Plugin}
 */
export function pageStyles() {
  /** @type {Promise<{ module: typeof import('../src/ui/layout/page-styles'), dependencies: string[] }> | undefined} */
  let loading;
  return {
    name: 'page-styles',
    enforce: 'pre',
    watchChange() {
      loading = undefined;
    },
    transform: {
      // A sheet that is imported with `?url` has this query. One behind `@import` passes no plugin.
      filter: { id: /\/src\/.*\.css(?:\?transform-only)?$/ },
      async handler(styles, id) {
        const isStory = id.endsWith('/src/ui/layout/story.css');
        if (!isStory && !/@media[^{]*\(--/.test(styles)) return null;
        loading ??= runnerImport(source, { configFile: false, logLevel: 'error' });
        const { module, dependencies } = await loading;
        for (const file of [source, ...dependencies]) this.addWatchFile(file);
        return { code: module.expandMediaQueries(isStory ? module.pageStyles + styles : styles), map: null };
      },
    },
  };
}
