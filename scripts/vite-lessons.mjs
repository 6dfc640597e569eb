import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { normalizePath } from 'vite';
import { lessonFolder } from './offline.mjs';
import { load } from './vite-scenarios.mjs';

const lesson = /^(.*\.md)\?lesson$/;
const contents = 'virtual:lessons';
const source = fileURLToPath(new URL('../src', import.meta.url));

/**
 * Turns `figure-8.md?lesson` into a module with the lesson as data, so that the page needs no parser for shipped lessons.
 * It also makes `virtual:lessons`, which `src/vite.d.ts` describes, and `lessons.json`, which lists the built files for offline use.
 * @type {() => import('vite').Plugin}
 */
export function lessonData() {
  /** @type {Promise<typeof import('../src/course/read-lesson')> | null} */
  let reader = null;
  return {
    name: 'lesson-data',
    enforce: 'pre',
    resolveId: (id) => (id === contents ? `\0${id}` : null),
    async load(id) {
      const read = async (/** @type {string} */ path) => {
        this.addWatchFile(path);
        reader ??= load('../src/course/read-lesson.ts');
        const tried = (await reader).readLesson({ file: basename(path), text: readFileSync(path, 'utf8') });
        if (!tried.ok) throw new Error(`${path}:${tried.problem.line}: cannot read ${tried.problem.found}`);
        return tried.value;
      };
      if (id === `\0${contents}`) {
        const entries = lessonPaths().map(async (path) => entryOf(await read(path), path));
        return `export default [${(await Promise.all(entries)).join(',\n')}];`;
      }
      const [, path] = lesson.exec(id) ?? [];
      return path === undefined ? null : `export default ${JSON.stringify(await read(path))};`;
    },
    generateBundle(_, bundle) {
      const files = Object.keys(bundle).filter((file) => file.startsWith(lessonFolder));
      this.emitFile({ type: 'asset', fileName: 'lessons.json', source: JSON.stringify(files) });
    },
  };
}

const lessonPaths = () =>
  readdirSync(source, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.split(sep).at(-2) === 'lessons' && file.endsWith('.md'))
    .map((file) => join(source, file))
    .sort();

/** @type {(lesson: import('../src/course/lesson').Lesson, path: string) => string} */
function entryOf({ stops: _, ...head }, path) {
  const file = JSON.stringify(`${normalizePath(path)}?lesson`);
  return `{ ...${JSON.stringify(head)}, load: async () => (await import(${file})).default }`;
}
