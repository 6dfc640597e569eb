import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import { projectRoot } from './dependencies.mjs';
import { pdfjsPrefix } from './offline.mjs';

const root = join(projectRoot, 'node_modules/pdfjs-dist');
const entry = 'pdfjs-dist/legacy/build/pdf.mjs';
const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

/** QuickJS would run the scripts of a PDF. */
const data = ['cmaps', 'iccs', 'standard_fonts', 'wasm']
  .flatMap((folder) => readdirSync(join(root, folder)).map((name) => `${folder}/${name}`))
  .filter((path) => !/quickjs/i.test(path))
  .sort();

/** @type {(path: string) => boolean} */
const isLicence = (path) => path.includes('LICENSE');

/**
 * The source of each file that we ship. Scripts end in `.js`, because many servers know no media type for `.mjs`.
 * @type {Readonly<Record<string, string>>}
 */
const sources = Object.fromEntries([
  ...['pdf', 'pdf.worker', 'pdf.renderer'].map((name) => [`${name}.js`, `legacy/build/${name}.min.mjs`]),
  ...data.filter((path) => !isLicence(path)).map((path) => [path, path]),
]);

/** It changes only with its content. So an update of Ensemble alone leaves a lecturer's cached copy usable. */
const folder = `${pdfjsPrefix}${version}-${createHash('sha256').update(JSON.stringify(sources)).digest('hex').slice(0, 8)}/`;

/** @type {Readonly<Record<string, string>>} */
export const pdfjsLicences = Object.fromEntries(
  ['LICENSE', ...data.filter(isLicence)].map((path) => [
    `pdfjs-dist - ${version} (${path})`,
    `node_modules/pdfjs-dist/${path}`,
  ]),
);

/** @type {Readonly<Record<string, string>>} */
const mediaTypes = { '.js': 'text/javascript', '.wasm': 'application/wasm' };

/**
 * Copies pdf.js into a folder of its own, unbundled. Its `files.json` lists what the page caches for offline use.
 * @type {() => import('vite').Plugin}
 */
export function pdfjs() {
  return {
    name: 'pdfjs',
    config: () => ({
      define: { 'import.meta.env.PDFJS_FOLDER': JSON.stringify(folder) },
      optimizeDeps: { exclude: ['pdfjs-dist'] },
      build: { rolldownOptions: { external: [entry], output: { paths: { [entry]: `./${basename(folder)}/pdf.js` } } } },
    }),
    configureServer({ middlewares }) {
      const served = new Map(Object.entries(sources).map(([path, source]) => [`/${folder}${path}`, source]));
      middlewares.use(({ url = '' }, response, next) => {
        const source = served.get(url);
        if (source === undefined) return next();
        response.setHeader('Content-Type', mediaTypes[extname(url)] ?? 'application/octet-stream');
        response.end(readFileSync(join(root, source)));
      });
    },
    generateBundle() {
      for (const [path, source] of Object.entries(sources))
        this.emitFile({ type: 'asset', fileName: folder + path, source: readFileSync(join(root, source)) });
      const paths = [...Object.keys(sources), 'files.json'].map((path) => folder + path);
      this.emitFile({ type: 'asset', fileName: `${folder}files.json`, source: JSON.stringify(paths) });
    },
  };
}
