// Checks that a build can be installed and works without a network.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { sizesOf } from './check-dist.mjs';
import { mathFont, pdfjsPrefix, templateFile } from './offline.mjs';

/**
 * The reasons why a build does not work offline, such as a file that the service worker does not cache.
 * @type {(dist: string) => readonly string[]}
 */
export function problemsOfOffline(dist) {
  return [...problemsOfWorker(dist), ...problemsOfManifest(dist)];
}

/** @type {(dist: string) => readonly string[]} */
function problemsOfWorker(dist) {
  const worker = textOf(dist, 'sw.js');
  if (worker === null) return ['The build has no service worker.'];
  const kept = new Set([...worker.matchAll(/\burl: ?"([^"]+)"|"url": ?"([^"]+)"/g)].map(([, a, b]) => a ?? b ?? ''));
  const forgotten = sizesOf(dist).filter(({ path }) => !kept.has(path) && !loadsOnDemand(path));
  const missing = [...kept].filter((path) => !existsSync(join(dist, path)));
  return [
    ...forgotten.map(({ path }) => `The service worker does not cache ${path}.`),
    ...[...kept].filter(loadsOnDemand).map((path) => `A first visit loads ${path}.`),
    ...missing.map((path) => `The service worker caches ${path}, which does not exist.`),
    ...(/\bclients\.claim\(\)/.test(worker) ? [] : ['The service worker does not serve the first visit.']),
    ...(/importScripts\(/.test(worker) ? ['The service worker loads other scripts.'] : []),
  ];
}

/** @type {(dist: string) => readonly string[]} */
function problemsOfManifest(dist) {
  const text = textOf(dist, 'manifest.webmanifest');
  if (text === null) return ['The build has no manifest.'];
  const { name, start_url: start, icons = [] } = JSON.parse(text);
  const sizes = icons.map((/** @type {{ readonly sizes: string }} */ icon) => icon.sizes);
  const lost = icons.filter((/** @type {{ readonly src: string }} */ { src }) => !existsSync(join(dist, src)));
  return [
    ...(typeof name === 'string' && name !== '' ? [] : ['The manifest has no name.']),
    ...(start === './' ? [] : ['The manifest does not start at the page.']),
    ...['192x192', '512x512'].filter((size) => !sizes.includes(size)).map((size) => `No icon is ${size}.`),
    ...lost.map((/** @type {{ readonly src: string }} */ { src }) => `The icon ${src} does not exist.`),
  ];
}

/** @type {(path: string) => boolean} */
const loadsOnDemand = (path) => path === templateFile || path.startsWith(pdfjsPrefix) || path.startsWith(mathFont);

/** @type {(dist: string, path: string) => string | null} */
const textOf = (dist, path) => (existsSync(join(dist, path)) ? readFileSync(join(dist, path), 'utf8') : null);
