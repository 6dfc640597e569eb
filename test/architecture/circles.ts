import { dirname, join } from 'node:path/posix';
import { type ImportedModule, importsOf } from './imports';
import { isCode, isTest, type ProjectFile } from './project-files';

/** In these folders, types and `import()` must not close a circle either, so that their files can be read in one order. */
const strictFolders = ['src/cli/', 'src/app/', 'src/state/player/'];

/**
 * The circles of files that need each other's values while they load. In such a circle, the result depends on which file
 * loads first. Types and `import()` make none.
 */
export const importCircles = (files: readonly ProjectFile[]): readonly string[] =>
  circlesIn('src/', files, ({ loadsFirst }) => loadsFirst);

/** The circles of imports of any kind inside each of the strict folders. */
export const strictCircles = (files: readonly ProjectFile[]): readonly string[] =>
  strictFolders.flatMap((folder) => circlesIn(folder, files, () => true));

type IsFollowed = (imported: ImportedModule) => boolean;

function circlesIn(folder: string, files: readonly ProjectFile[], isFollowed: IsFollowed): readonly string[] {
  const code = files.filter(({ path }) => path.startsWith(folder) && isCode(path) && !isTest(path));
  const paths = new Set(code.map(({ path }) => path));
  const needs = new Map(code.map((file) => [file.path, neededBy(file, paths, isFollowed)]));
  const done = new Set<string>();
  const circlesFrom = (path: string, way: readonly string[]): readonly string[] => {
    if (way.includes(path)) return [[...way.slice(way.indexOf(path)), path].join(' -> ')];
    if (done.has(path)) return [];
    done.add(path);
    return (needs.get(path) ?? []).flatMap((next) => circlesFrom(next, [...way, path]));
  };
  return code.flatMap(({ path }) => circlesFrom(path, []));
}

function neededBy(file: ProjectFile, paths: ReadonlySet<string>, isFollowed: IsFollowed): readonly string[] {
  const specifiers = importsOf(file).flatMap((each) => (isFollowed(each) ? (each.specifier ?? []) : []));
  const fileOf = (base: string): string | undefined =>
    ['', '.ts', '.tsx', '/index.ts'].map((ending) => base + ending).find((each) => paths.has(each));
  return specifiers.flatMap((each) => (each.startsWith('.') ? (fileOf(join(dirname(file.path), each)) ?? []) : []));
}
