import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from './dependencies.mjs';
import { shortenLicences } from './shorten-licences.mjs';
import { pdfjsLicences } from './vite-pdfjs.mjs';

/** Vite's `build.license` writes the licences of the bundled libraries into this file. */
export const licenceFile = 'licenses.txt';

/** A library can contain a copy of another one, which Vite does not notice. The page and the command both have these. */
export const copiedLibraries = { 'saxen, in read-excel-file (MIT)': 'node_modules/saxen/LICENSE' };

/** The parts of the page that no bundle of Vite contains. Workbox builds the service worker by itself. */
const unbundled = {
  Ensemble: 'LICENSE',
  'Source Sans 3, the font (OFL-1.1)': 'src/ui/fonts/source-sans-3-license.txt',
  'STIX Two Math, the font of formulas (OFL-1.1)': 'node_modules/@fontsource/stix-two-math/LICENSE',
  'Workbox, in sw.js (MIT)': 'node_modules/workbox-core/LICENSE',
  ...pdfjsLicences,
  ...copiedLibraries,
};

/**
 * Ships the licences of a build. Vite alone would miss the libraries that only workers use, and `unlisted`: the path of a licence by its title.
 * @type {(unlisted?: Readonly<Record<string, string>>) => import('vite').Plugin}
 */
export function licences(unlisted = unbundled) {
  /** @type {Set<string>} */
  const inWorkers = new Set();
  /** @type {import('vite').Plugin} */
  const collector = {
    name: 'libraries-of-workers',
    renderChunk(_, { moduleIds }) {
      for (const id of moduleIds) {
        const folder = /^[^\0].*[/\\]node_modules[/\\](?:@[^/\\]+[/\\])?[^/\\]+/.exec(id)?.[0];
        if (folder !== undefined) inWorkers.add(folder);
      }
    },
  };
  return {
    name: 'licences',
    config: () => ({ build: { license: { fileName: licenceFile } }, worker: { plugins: () => [collector] } }),
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        const file = bundle[licenceFile];
        if (file?.type !== 'asset') throw new Error('Vite has not listed the licences');
        const listed = String(file.source);
        const libraries = [...inWorkers].sort().flatMap((folder) => sectionUnlessIn(listed, folder));
        const others = Object.entries(unlisted).map(([name, path]) => section(name, join(projectRoot, path)));
        file.source = shortenLicences([listed, ...libraries, ...others].join('\n'));
      },
    },
  };
}

/** @type {(listed: string, folder: string) => readonly string[]} */
function sectionUnlessIn(listed, folder) {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  if (listed.includes(`## ${name} - ${version}`)) return [];
  const file = readdirSync(folder).find((each) => /^(?:licen[cs]e|copying)/i.test(each));
  if (file === undefined) throw new Error(`${name} has no licence file`);
  return [section(`${name} - ${version} (${license})`, join(folder, file))];
}

/** @type {(title: string, path: string) => string} */
const section = (title, path) => `## ${title}\n\n${readFileSync(path, 'utf8').trim()}\n`;
