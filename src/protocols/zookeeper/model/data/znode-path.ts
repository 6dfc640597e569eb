/** A problem in the path of a znode, and its position in UTF-16 code units (PathUtils.validatePath). */
export type PathProblem = { readonly kind: PathProblemKind; readonly at: number };
export type PathProblemKind =
  'empty' | 'notAbsolute' | 'trailingSlash' | 'nullCharacter' | 'emptyName' | 'relativeName' | 'invalidCharacter';

/**
 * The first problem that PathUtils.validatePath finds, or null. Like Java, it checks code units. So it refuses all
 * characters outside the Basic Multilingual Plane as surrogates.
 */
export function pathProblem(path: string): PathProblem | null {
  if (path.length === 0) return { kind: 'empty', at: 0 };
  if (path.charAt(0) !== '/') return { kind: 'notAbsolute', at: 0 };
  if (path.length === 1) return null;
  if (path.endsWith('/')) return { kind: 'trailingSlash', at: path.length - 1 };
  for (let at = 1; at < path.length; at++) {
    const kind = characterProblem(path, at);
    if (kind !== null) return { kind, at };
  }
  return null;
}

function characterProblem(path: string, at: number): PathProblemKind | null {
  const code = path.charCodeAt(at);
  if (code === 0) return 'nullCharacter';
  if (code === slash) return path.charCodeAt(at - 1) === slash ? 'emptyName' : null;
  if (code === dot) return endsRelativeName(path, at) ? 'relativeName' : null;
  return forbidden.some(([from, to]) => code >= from && code <= to) ? 'invalidCharacter' : null;
}

const slash = 0x2f;
const dot = 0x2e;
const forbidden: readonly (readonly [from: number, to: number])[] = [
  [0x0001, 0x001f],
  [0x007f, 0x009f],
  [0xd800, 0xf8ff],
  [0xfff0, 0xffff],
];

/** Whether the dot at this position ends a name that is `.` or `..`. */
function endsRelativeName(path: string, at: number): boolean {
  const isLast = at + 1 === path.length || path.charCodeAt(at + 1) === slash;
  const start = path.charCodeAt(at - 1) === dot ? at - 1 : at;
  return isLast && path.charCodeAt(start - 1) === slash;
}

/**
 * Whether a create or delete looks for the parent at all (validatePathForCreate, getParentPathAndValidate). ZooKeeper
 * checks the rest of the path only if the parent exists.
 */
export const hasParentPath = (path: string): boolean => path.includes('/') && !path.includes('\0');

/** Everything before the last slash. For `/` and znodes on the top level, it is `/`, as in ZooKeeper. */
export function parentPath(path: string): string {
  const lastSlash = path.lastIndexOf('/');
  return lastSlash <= 0 ? '/' : path.slice(0, lastSlash);
}

export const znodeName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

export const childPath = (parent: string, name: string): string => (parent === '/' ? `/${name}` : `${parent}/${name}`);

/**
 * The names from the root to a znode, or null if the path has none. The root has two names, `/` and the empty text, as
 * in ZooKeeper's DataTree. A malformed path such as `/a/` contains an empty name, which no znode has.
 */
export function namesOnPath(path: string): readonly string[] | null {
  if (path === '' || path === '/') return [];
  return path.charAt(0) === '/' ? path.slice(1).split('/') : null;
}

/** ZooKeeper's own znodes. Clients cannot delete them (ZKDatabase.isSpecialPath). */
export const isSpecialPath = (path: string): boolean => specialPaths.includes(path);

/** The znode with the configuration of the ensemble. */
export const configPath = '/zookeeper/config';
const specialPaths: readonly string[] = ['/', '/zookeeper', '/zookeeper/quota', configPath];
