import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { runnerImport } from 'vite';

/** @typedef {typeof import('../src/scenario/front-matter')} FrontMatter */
/** @typedef {typeof import('../src/scenario/recording')} Recorder */
/** @typedef {{ readonly entries: readonly import('../src/kernel/entry').ProtocolEntry[] }} Entries */

const scenario = /^(.*\.txt)\?(parts|recording)$/;
const studyFiles = 'virtual:study-files';
const protocols = fileURLToPath(new URL('../src/protocols', import.meta.url));

/**
 * Turns `story.txt?parts` into a module with the parsed front matter and the lines of the scenario. `story.txt?recording`
 * also has what the scenario did, so that the first picture needs neither the scenario language nor a second run.
 * `virtual:study-files` has the parts of all questions and background pages.
 * @type {() => import('vite').Plugin}
 */
export function scenarioParts() {
  /** @type {Promise<FrontMatter> | null} */
  let reader = null;
  return {
    name: 'scenario-parts',
    enforce: 'pre',
    resolveId: (id) => (id === studyFiles ? `\0${id}` : null),
    // After Terser, which joins the scenarios into one object only while they are constant.
    renderChunk: {
      order: 'post',
      handler: (code, { name }) => (name === 'scenarios' ? withTranslationsApart(code) : null),
    },
    async load(id) {
      const cut = async (/** @type {string} */ path) => {
        this.addWatchFile(path);
        reader ??= load('../src/scenario/front-matter.ts');
        return (await reader).cutScenario({ file: basename(path), text: readFileSync(path, 'utf8') });
      };
      if (id === `\0${studyFiles}`) {
        const files = readdirSync(protocols, { recursive: true, encoding: 'utf8' })
          .map((file) => file.replaceAll(sep, '/'))
          .filter((file) => /^[^/]+\/(?:questions|background)\/[^/]+\.txt$/.test(file))
          .sort();
        return studyModule(files, await Promise.all(files.map((file) => cut(join(protocols, file)))));
      }
      const [, path, wanted] = scenario.exec(id) ?? [];
      if (path === undefined) return null;
      if (wanted === 'recording' && basename(path, '.txt') !== (await firstScenario())) return 'export {};';
      return wanted === 'parts' ? moduleOf(await cut(path)) : recordingModule(path, await cut(path));
    },
  };
}

/** The page starts with one protocol, so it never loads the recordings of the others. */
async function firstScenario() {
  /** @type {typeof import('../src/protocols/packages')} */
  const { packages } = await load('../src/protocols/packages.ts');
  return packages[0].firstScenario;
}

/**
 * Vite loads these modules, because Node 20 cannot read TypeScript.
 * @type {<T>(path: string) => Promise<T>}
 */
async function load(path) {
  const file = fileURLToPath(new URL(path, import.meta.url));
  return (await runnerImport(file, { configFile: false, logLevel: 'error' })).module;
}

/**
 * The code of the module. The build fails if the front matter has a mistake.
 * @type {(cut: import('../src/scenario/cut').Cut) => string}
 */
export const moduleOf = (cut) => `export default ${JSON.stringify(shownOf(cut))};`;

/**
 * The code of a module with the parts of these files, by their paths. It has all front matter first, then all English, and
 * then the other languages, because similar texts compress better if they are close. A translation repeats the keys of the
 * English lines, so a tab stands for each of them.
 * @type {(files: readonly string[], cuts: readonly import('../src/scenario/cut').Cut[]) => string}
 */
export function studyModule(files, cuts) {
  const all = cuts.map(shownOf);
  const sections = all.map(({ lines }) => lines.join('\n').split(/^(?=\[(?!en\])[\w-]+\]$)/m));
  return `const heads = ${JSON.stringify(all.map(({ lines: _, ...head }) => head))};
const english = ${JSON.stringify(sections.map(([first]) => first))};
const others = ${narrowed(sections.map(([first = '', ...rest]) => withoutKeys(rest.join(''), first)))};
const withKeys = (text, keys) => text.replace(/\\t/g, () => keys.shift());
const entry = (file, i) => [file, { ...heads[i], lines: (english[i] + withKeys(others[i], english[i].match(${lineKey}))).split('\\n') }];
export default Object.fromEntries(${JSON.stringify(files)}.map(entry));`;
}

const stringLiteral = /(["'`])((?:(?!\1)[^\\]|\\.)*)\1/g;

/**
 * The code of scenarios with all their translations in one list, which compresses better. Scenarios are plain data, so they take
 * their texts in the order of the code.
 * @type {(code: string) => string}
 */
export function withTranslationsApart(code) {
  /** @type {string[]} */
  const texts = [];
  const rest = code.replace(stringLiteral, (literal, quote, text) => {
    if (!/\p{Script=Han}/u.test(text)) return literal;
    // A note has both languages in one line.
    const english = /^.* zh-CN /.exec(text)?.[0] ?? '';
    texts.push(quote + text.slice(english.length) + quote);
    return `${english && `${quote}${english}${quote}+`}translations.shift()`;
  });
  // Without `join`, the list is empty once Vite has bundled this file with its configuration.
  return `const translations = [${texts.join()}];\n${rest}`;
}

/** All characters beyond ASCII. */
const wide = /[^\t-~]/gu;
/** From here on, about 1,800 characters take two bytes. */
const firstNarrow = 0x100;

/**
 * The code of a list of texts. A Chinese character takes three bytes, and gzip does not see them as one. So the characters are
 * numbered anew, the most frequent first.
 * @type {(texts: readonly string[]) => string}
 */
function narrowed(texts) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const each of texts.join('').match(wide) ?? []) counts.set(each, (counts.get(each) ?? 0) + 1);
  const alphabet = [...counts].sort(([, a], [, b]) => b - a).map(([each]) => each);
  const coded = JSON.stringify(texts).replace(wide, (each) =>
    String.fromCharCode(firstNarrow + alphabet.indexOf(each)),
  );
  return `((alphabet) => ${coded}.map((text) => text.replace(${wide}, (each) => alphabet[each.charCodeAt(0) - ${firstNarrow}])))([...${JSON.stringify(alphabet.join(''))}])`;
}

/** The beginning of a line such as `option yes: It commits.` */
const lineKey = /\n[\w -]+: /g;

/** @type {(translation: string, english: string) => string} */
function withoutKeys(translation, english) {
  const keys = [...(english.match(lineKey) ?? [])];
  return translation.replaceAll('\t', ' ').replace(lineKey, (key) => (key === keys[0] && keys.shift() ? '\t' : key));
}

/** @type {(cut: import('../src/scenario/cut').Cut) => import('../src/scenario/parts').Parts} */
function shownOf(cut) {
  const { fields, lines, ...parts } = partsOf(cut);
  // What a scenario covers is for tests, and a comment is for authors. An empty line keeps the numbers of the others.
  const { covers: _, ...shown } = fields;
  return { fields: shown, ...parts, lines: lines.map((line) => line.replace(/^#.*/, '')) };
}

/** @type {(cut: import('../src/scenario/cut').Cut) => import('../src/scenario/parts').Parts} */
function partsOf(cut) {
  if (cut.ok) return cut.parts;
  throw new Error(cut.problems.map(({ file, line, found }) => `${file}:${line}: cannot read ${found}`).join('\n'));
}

/**
 * Runs the scenario with the protocol in whose folder it is.
 * @type {(path: string, cut: import('../src/scenario/cut').Cut) => Promise<string>}
 */
async function recordingModule(path, cut) {
  /** @type {[Recorder, Entries]} */
  const [{ recordingOf }, { entries }] = await Promise.all([
    load('../src/scenario/recording.ts'),
    load(new URL('../entries.ts', pathToFileURL(path)).href),
  ]);
  const recording = recordingOf(basename(path), partsOf(cut), entries);
  // The same object as in the list of scenarios.
  return `export { default as parts } from ${JSON.stringify(`./${basename(path)}?parts`)};
export const recording = ${JSON.stringify(recording)};`;
}
