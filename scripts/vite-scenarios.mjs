import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { normalizePath, runnerImport } from 'vite';

/** @typedef {typeof import('../src/engine/scenario/front-matter')} FrontMatter */

const scenario = /^(.*\.txt)\?parts$/;
const studyFiles = 'virtual:study-files';
const scenarioHomes = 'virtual:scenario-homes';
const firstProtocol = 'virtual:first-protocol';
const protocols = fileURLToPath(new URL('../src/protocols', import.meta.url));

/**
 * Turns `story.txt?parts` into a module with the parsed front matter and the lines of the scenario.
 * It also makes the modules that `src/vite.d.ts` describes.
 * @type {() => import('vite').Plugin}
 */
export function scenarioParts() {
  /** @type {Promise<FrontMatter> | null} */
  let reader = null;
  return {
    name: 'scenario-parts',
    enforce: 'pre',
    resolveId: (id) => ([studyFiles, scenarioHomes, firstProtocol].includes(id) ? `\0${id}` : null),
    async load(id) {
      const cut = async (/** @type {string} */ path) => {
        this.addWatchFile(path);
        reader ??= load('../src/engine/scenario/front-matter.ts');
        return (await reader).cutScenario({ file: basename(path), text: readFileSync(path, 'utf8') });
      };
      if (id === `\0${firstProtocol}`) return firstModule();
      if (id === `\0${scenarioHomes}`) return homesModule(textsIn(['scenarios']));
      if (id === `\0${studyFiles}`) {
        const files = textsIn(['questions', 'background']);
        return studyModule(files, await Promise.all(files.map((file) => cut(join(protocols, file)))));
      }
      const [, path] = scenario.exec(id) ?? [];
      return path === undefined ? null : moduleOf(await cut(path));
    },
  };
}

/**
 * The text files in these folders of all protocols, such as `raft/questions/repair.txt`.
 * @type {(folders: readonly string[]) => readonly string[]}
 */
const textsIn = (folders) =>
  readdirSync(protocols, { recursive: true, encoding: 'utf8' })
    .map((file) => file.split(sep))
    .filter((path) => path.length === 3 && folders.includes(path[1] ?? '') && path[2]?.endsWith('.txt'))
    .map((path) => path.join('/'))
    .sort();

async function firstModule() {
  /** @type {typeof import('../src/protocols/packages')} */
  const { packages } = await load('../src/protocols/packages.ts');
  const [{ name, firstScenario }] = packages;
  const pathOf = (/** @type {string} */ file) => JSON.stringify(normalizePath(join(protocols, name, file)));
  return [
    `export { entries } from ${pathOf('entries.ts')};`,
    `export { files } from ${pathOf('files.ts')};`,
    `export { default as parts } from ${pathOf(`scenarios/${firstScenario}.txt?parts`)};`,
  ].join('\n');
}

/** @type {(files: readonly string[]) => string} */
function homesModule(files) {
  const homes = files.map((file) => [basename(file, '.txt'), file.slice(0, file.indexOf('/'))]);
  return `export default new Map(${JSON.stringify(homes)});`;
}

/**
 * Vite loads these modules, because Node cannot resolve their imports, which have no file extension.
 * @type {<T>(path: string) => Promise<T>}
 */
export async function load(path) {
  const file = fileURLToPath(new URL(path, import.meta.url));
  return (await runnerImport(file, { configFile: false, logLevel: 'error' })).module;
}

/**
 * The code of the module. The build fails if the front matter has a mistake.
 * @type {(cut: import('../src/engine/scenario/cut').Cut) => string}
 */
export const moduleOf = (cut) => `export default ${JSON.stringify(shownOf(cut))};`;

/**
 * The code of a module with the parts of these files, by their paths.
 * @type {(files: readonly string[], cuts: readonly import('../src/engine/scenario/cut').Cut[]) => string}
 */
export const studyModule = (files, cuts) =>
  `export default ${JSON.stringify(Object.fromEntries(cuts.map((cut, i) => [files[i], shownOf(cut)])))};`;

/** @type {(cut: import('../src/engine/scenario/cut').Cut) => import('../src/engine/scenario/parts').Parts} */
function shownOf(cut) {
  const { fields, lines, ...parts } = partsOf(cut);
  // What a scenario covers is for tests, and a comment is for authors. An empty line keeps the numbers of the others.
  const { covers: _, ...shown } = fields;
  return { fields: shown, ...parts, lines: lines.map((line) => line.replace(/^#.*/, '')) };
}

/** @type {(cut: import('../src/engine/scenario/cut').Cut) => import('../src/engine/scenario/parts').Parts} */
function partsOf(cut) {
  if (cut.ok) return cut.parts;
  throw new Error(cut.problems.map(({ file, line, found }) => `${file}:${line}: cannot read ${found}`).join('\n'));
}
