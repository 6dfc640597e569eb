import { createHash } from 'node:crypto';
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { deflateRaw } from 'node:zlib';
import { classicScript } from '../classic-script.mjs';
import { policyOfFile } from '../content-security-policy.mjs';
import { projectRoot } from '../dependencies.mjs';
import { templateFile } from '../offline.mjs';
import { licenceFile } from '../vite-licences.mjs';
import { packedFiles } from './packed-files.mjs';

const sources = join(projectRoot, 'src/app/one-file');

/**
 * Adds the template of an HTML file to each build.
 * @type {() => import('vite').Plugin}
 */
export function oneFile() {
  return {
    name: 'one-file',
    async writeBundle({ dir = 'dist' }) {
      writeFileSync(join(dir, templateFile), await packPage(realpathSync(dir)));
    },
  };
}

/**
 * The whole built page as one HTML file without a content.
 * @type {(dist: string) => Promise<string>}
 */
async function packPage(dist) {
  /** @type {(path: string) => string} */
  const read = (path) => readFileSync(join(dist, path), 'utf8');
  /** @type {(pattern: RegExp) => string} */
  const fromIndex = (pattern) => {
    const found = pattern.exec(read('index.html'))?.[1];
    if (found === undefined) throw new Error(`index.html no longer has ${pattern}, which the packer reads`);
    return found;
  };
  const entry = fromIndex(/type="module"[^>]* src="\.\/([^"]+)"/);
  const style = fromIndex(/rel="stylesheet"[^>]* href="\.\/([^"]+)"/);
  const parts = await packedFiles(dist, [entry, style]);
  const loader = (await classicScript(join(sources, 'loader.ts'))).trim();
  /** @type {Readonly<Record<string, string>>} */
  const values = {
    policy: policyOfFile(createHash('sha256').update(loader).digest('base64')),
    icon: `data:image/svg+xml,${encodeURIComponent(read('favicon.svg'))}`,
    messages: fromIndex(/(<div id="not-loaded".*?)<div id="as-file"/s),
    loader: `<script data-entry="${entry}" data-style="${style}">${loader}</script>`,
    parts: (await Promise.all(Object.entries(parts).map(partElement))).join('\n'),
    licences: read(licenceFile).replaceAll('&', '&amp;').replaceAll('<', '&lt;'),
  };
  return readFileSync(join(sources, 'template.html'), 'utf8').replace(/%(\w+)%/g, (all, name) => values[name] ?? all);
}

/** @type {(part: [name: string, files: import('./packed-files.mjs').Files]) => Promise<string>} */
async function partElement([name, files]) {
  const packed = await Promise.all(
    [...files].map(async ([path, content]) => [
      path,
      (await promisify(deflateRaw)(content, { level: 9 })).toString('base64'),
    ]),
  );
  return `<script type="application/json" data-part="${name}">${JSON.stringify(Object.fromEntries(packed))}</script>`;
}
