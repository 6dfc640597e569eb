import { dirname, join } from 'node:path/posix';
import { importsOf } from './imports';
import { isCode, isTest, type ProjectFile } from './project-files';

/** What the stores are built on. Whoever may import a store may import these too. */
const belowPlayer = ['kernel', 'scenario', 'story', 'runs', 'i18n'];
const belowPage = [...belowPlayer, 'checker', 'findings', 'player', 'course'];
const belowViews = [...belowPage, 'page'];

/**
 * Who may import whom. Every folder may import itself. The longest row that matches a file applies. `<p>` is one
 * protocol, `d3-*` is every package with that prefix, `src/*` is all our folders, `outside` is everything else, and `*` is
 * everything. A folder without a row contains data and no code.
 */
const table: Readonly<Record<string, readonly string[]>> = {
  kernel: [],
  // Every folder but the kernel may import it.
  text: [],
  'protocols/shared': ['kernel'],
  'protocols/shared/machine': ['kernel', 'xstate'],
  'protocols/package': ['kernel', 'i18n', 'scenario', 'views'],
  // The list of protocols.
  protocols: ['protocols/package'],
  'protocols/<p>': ['kernel', 'scenario', 'protocols/package', 'protocols/<p>'],
  'protocols/<p>/model': ['kernel', 'protocols/shared', 'xstate', '@noble/hashes'],
  'protocols/<p>/check': ['kernel', 'protocols/shared', 'protocols/<p>/model'],
  'protocols/<p>/explain': [
    'kernel',
    'protocols/package',
    'protocols/shared',
    'protocols/<p>/model',
    'protocols/<p>/check',
  ],
  'protocols/<p>/panels': [
    ...['kernel', 'protocols/shared', 'protocols/<p>/model', 'protocols/<p>/explain'],
    ...['runs', 'player', 'page', 'views', 'i18n', 'react', 'd3-*'],
  ],
  // It reads real logs, and knows no product.
  logs: ['kernel', 'protocols/shared'],
  'logs/read/gzip': ['trace-formats', 'fflate'],
  scenario: ['kernel', 'valibot'],
  // The page loads it only for a file or an assignment. `scripts/check-dist.mjs` checks that.
  'scenario/read-fields': ['kernel', 'yaml'],
  runs: ['kernel', 'scenario'],
  'runs/counted-write': ['kernel', 'scenario', 'story'],
  story: ['kernel'],
  'story/describe-disk': ['kernel', 'i18n'],
  search: ['kernel', 'scenario', 'runs', 'study', 'course', 'findings', 'i18n'],
  'trace-formats': ['kernel', 'story', 'yaml', 'valibot'],
  checker: ['kernel'],
  findings: [...belowPlayer, 'checker'],
  study: ['kernel', 'scenario', 'story', 'runs', 'sharing', 'trace-formats', 'valibot', 'ts-fsrs'],
  'study/read-workbook': ['kernel', 'fflate', 'read-excel-file'],
  course: ['kernel', 'scenario', 'story', 'runs', 'study', 'i18n'],
  // The build reads the shipped lessons, so the page needs no parser for them.
  'course/read-lesson': ['kernel', 'scenario', 'study', 'mdast'],
  'course/parse-markdown': ['scenario', 'study', 'mdast', 'mdast-util-from-markdown'],
  'course/markdown-limits': ['mdast-util-from-markdown'],
  'course/read-blocks': ['scenario', 'study', 'mdast'],
  class: ['sharing', 'valibot', 'zustand'],
  // It knows no protocol.
  relay: ['class', 'ws', 'node:*'],
  lecture: ['kernel', 'scenario', 'runs', 'story', 'study', 'course', 'sharing', 'valibot'],
  i18n: ['@lingui/message-utils'],
  'i18n/values-named-in': ['@lingui/message-utils'],
  'i18n/use-spoken-languages': ['react'],
  'i18n/use-words': ['react'],
  player: [...belowPlayer, 'zustand'],
  'player/use-player': ['kernel', 'zustand', 'react'],
  page: [...belowPage, 'zustand'],
  'page/use-page': ['kernel', 'player', 'zustand', 'react'],
  sharing: ['kernel', 'scenario', 'runs', 'trace-formats', 'i18n/languages', 'fflate', 'valibot'],
  'i18n/languages': [],
  views: [...belowViews.filter((row) => row !== 'scenario'), 'search', 'react', 'react-dom', 'zustand', 'd3-*'],
  // Pictures are drawn by the views and saved as files.
  pictures: [...belowViews, 'trace-formats', 'views', 'react', 'react-dom', 'gifenc'],
  'views/study': [...belowViews, 'study', 'trace-formats', 'react', 'react-dom', 'zustand', 'valibot'],
  'views/course': [...belowViews, 'study', 'react', 'react-dom', 'zustand'],
  'views/lecture': [...belowViews, 'course', 'lecture', 'study', 'sharing', 'react', 'zustand'],
  'views/class': [...belowViews, 'class', 'lecture', 'study', 'sharing', 'trace-formats', 'react', 'zustand', 'uqr'],
  'views/checker': [...belowViews, 'react', 'zustand'],
  'views/export': [...belowViews, 'trace-formats', 'pictures', 'react'],
  app: ['*'],
  'add-ons': ['kernel', 'logs', 'protocols'],
  'add-ons/logs/page': ['*'],
  // Only the folders without a store.
  cli: [
    ...['kernel', 'protocols', 'scenario', 'runs', 'story', 'checker', 'findings'],
    ...['class', 'relay', 'logs', 'add-ons'],
    ...['study', 'course', 'search', 'trace-formats', 'sharing', 'i18n', 'outside'],
  ],
};

const testTools = ['vitest', 'fast-check', 'node:*'];
const testToolsAbove = [...testTools, 'ajv', 'react', 'react-dom', 'xstate', 'yaml', '@lingui/message-utils', 'src/*'];

/** Tests of the lowest folders must not know more than their code. Other tests may import what a realistic run needs. */
const additionsForTests: Readonly<Record<string, readonly string[]>> = {
  kernel: testTools,
  'protocols/shared': testTools,
  'protocols/shared/machine': testTools,
};

/** The row for a file, and the protocol that its `<p>` matches. */
type Folder = { readonly row: string; readonly protocol: string | null };

/** The forbidden imports in these files. */
export function importViolations(files: readonly ProjectFile[]): readonly string[] {
  return files.filter((file) => file.path.startsWith('src/') && isCode(file.path)).flatMap(violationsIn);
}

/** The number of code files for each row of the table. */
export function filesPerRow(files: readonly ProjectFile[]): ReadonlyMap<string, number> {
  const rows = files.filter((file) => isCode(file.path)).flatMap((file) => folderOf(file.path)?.row ?? []);
  return new Map([...new Set(rows)].sort().map((row) => [row, rows.filter((other) => other === row).length]));
}

function violationsIn(file: ProjectFile): readonly string[] {
  const from = folderOf(file.path);
  if (from === null || /^src\/[^/]+\.d\.ts$/.test(file.path)) return [];
  const allowed = table[from.row];
  if (/^src\/protocols\/[^/]+\/test\//.test(file.path)) return [];
  if (allowed === undefined) return [`${file.path}: ${from.row} is not in the table, so it may hold data and no code`];
  // Only a package for real logs builds on their reader.
  const reader = from.protocol?.endsWith('-logs') ? ['logs'] : [];
  const additions = isTest(file.path) ? (additionsForTests[from.row] ?? testToolsAbove) : reader;
  return importsOf(file).flatMap(({ specifier, line }) => {
    const reason =
      specifier === null ? 'imports a computed name' : refusal(file, from, specifier, [...allowed, ...additions]);
    return reason === null ? [] : [`${file.path}:${line}: ${reason}`];
  });
}

function refusal(file: ProjectFile, from: Folder, specifier: string, allowed: readonly string[]): string | null {
  if (isTest(`${specifier}.ts`) && !isTest(file.path)) return `'${specifier}' is for tests alone`;
  if (isTest(file.path) && join(dirname(file.path), specifier) === 'test/share') return null;
  const target = targetOf(file.path, specifier);
  const isOwn = target.folder !== null && sameFolder(from, target.folder);
  const isText = target.folder?.row === 'text' && from.row !== 'kernel';
  if (isOwn || isText || allowed.some((entry) => permits(entry, target, from))) return null;
  return `${from.row} may not import '${specifier}'`;
}

type Target = { readonly folder: Folder | null; readonly packageName: string | null };

/** The target of an import: a folder of src, a package, or neither. */
function targetOf(importer: string, specifier: string): Target {
  const path = specifier.replace(/\?.*$/, '');
  if (path.startsWith('.')) return { folder: folderOf(join(dirname(importer), path)), packageName: null };
  if (path.startsWith('/')) return { folder: folderOf(path.slice(1)), packageName: null };
  const parts = path.split('/');
  return { folder: null, packageName: path.startsWith('@') ? parts.slice(0, 2).join('/') : (parts[0] ?? '') };
}

function permits(entry: string, target: Target, from: Folder): boolean {
  if (entry === '*') return true;
  if (entry === 'outside') return target.folder === null;
  if (target.packageName !== null) return matches(entry, target.packageName);
  if (target.folder === null) return false;
  if (entry === 'src/*') return true;
  const { row, protocol } = target.folder;
  return `${row}/`.startsWith(`${entry}/`) && (protocol === null || buildsOn(from.protocol, protocol));
}

/** `zookeeper-service` may import from `zookeeper` what it may import from itself. */
const buildsOn = (own: string | null, other: string): boolean => `${own}-`.startsWith(`${other}-`);

function matches(entry: string, name: string): boolean {
  return entry.endsWith('*') ? name.startsWith(entry.slice(0, -1)) : entry === name;
}

/** A file with its own row still belongs to its folder. */
function sameFolder(a: Folder, b: Folder): boolean {
  return (
    wholeFolder(a.row) === wholeFolder(b.row) &&
    (b.protocol === null ? a.protocol === null : buildsOn(a.protocol, b.protocol))
  );
}

const wholeFolder = (row: string): string =>
  row.startsWith('protocols/')
    ? row
        .split('/')
        .slice(0, 3)
        .join('/')
        .replace(/^(protocols\/shared).*/, '$1')
    : row.replace(/\/.*/, '');

/** The longest row that matches a path. Null outside src. */
function folderOf(path: string): Folder | null {
  const [src, ...parts] = path.replace(/\.[^/]*$/, '').split('/');
  if (src !== 'src' || parts[0] === undefined) return null;
  const protocol = parts[0] === 'protocols' && parts.length > 2 && parts[1] !== 'shared' ? (parts[1] ?? null) : null;
  const named = protocol === null ? parts : ['protocols', '<p>', ...parts.slice(2)];
  const row = named.map((_, i) => named.slice(0, named.length - i).join('/')).find((prefix) => prefix in table);
  return { row: row ?? parts[0] ?? '', protocol };
}
