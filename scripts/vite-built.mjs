import { once } from 'node:events';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { withNodeBundle } from './node-bundle.mjs';
import { sourceAddresses } from './vite-source-addresses.mjs';
import { withoutPageParts } from './vite-without-page-parts.mjs';

const list = 'virtual:built';
const prefix = `\0${list}/`;
const maker = fileURLToPath(new URL('../src/app/built/make-files.ts', import.meta.url));

/**
 * Makes the data that `src/app/built/built-files.ts` describes. Each file is a module `virtual:built/NAME`, and `virtual:built` has
 * a loader for each.
 * @type {() => import('vite').Plugin}
 */
export function builtData() {
  /** @type {ReturnType<typeof makeFiles> | null} */
  let making = null;
  const files = () => (making ??= makeFiles());
  return {
    name: 'built-data',
    enforce: 'pre',
    buildStart() {
      // Another thread works while Vite reads the sources. `load` reports a failure.
      if (this.environment.mode === 'build') files().catch(() => undefined);
    },
    resolveId: { filter: { id: /^virtual:built/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /virtual:built/ },
      async handler(id) {
        const made = await files();
        if (id.startsWith(prefix))
          return `export default JSON.parse(${JSON.stringify(made[id.slice(prefix.length)])});`;
        return `export default {${Object.keys(made).map((name) => `'${name}': () => import('${list}/${name}')`)}};`;
      },
    },
    hotUpdate({ file }) {
      // It takes seconds, so a change to other code, such as a model, shows in this data only after a restart.
      if (!/\/src\/.*(?:\.(?:md|txt|json)$|search|built\/)/.test(file)) return;
      making = null;
      const { moduleGraph, hot } = this.environment;
      for (const [id, module] of moduleGraph.idToModuleMap) if (id.includes(list)) moduleGraph.invalidateModule(module);
      if (/\.(?:md|txt)$/.test(file)) hot.send({ type: 'full-reload' });
    },
  };
}

/** @type {(module: string | null) => boolean} */
export const isLessonModule = (module) => module?.startsWith(`${prefix}lessons/`) === true;

/**
 * The JSON of each file, by its name.
 * @type {() => Promise<Readonly<Record<string, string>>>}
 */
async function makeFiles() {
  const plugins = [sourceAddresses((file) => pathToFileURL(file).href), withoutPageParts({ keepsSheets: true })];
  const [files] = await withNodeBundle(maker, plugins, (bundle) =>
    once(new Worker(bundle, { execArgv: [] }), 'message'),
  );
  return files;
}
