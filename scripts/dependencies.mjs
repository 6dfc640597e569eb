// Import only built-in modules of Node here: this runs before the dependencies are installed.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * @typedef {object} LockedPackage
 * @property {string} [version]
 * @property {string} [integrity]
 * @property {boolean} [optional]
 * @property {boolean} [devOptional]
 * @property {readonly string[]} [os]
 * @property {readonly string[]} [cpu]
 * @property {readonly string[]} [libc]
 * @property {{ node?: string }} [engines]
 */
/** @typedef {{ readonly os: string, readonly cpu: string, readonly libc: string, readonly node: string }} System */
/** @typedef {{ packages?: Record<string, LockedPackage> }} Lockfile */

export const projectRoot = dirname(dirname(fileURLToPath(import.meta.url)));

/** @type {string} */
const supportedNode = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8')).engines.node;

/** Installs the packages of package-lock.json if they are missing. Returns whether that worked. */
export function ensureDependencies() {
  if (!isSupportedNode(process.versions.node)) {
    console.error(
      `Ensemble needs Node.js ${supportedNode}, and this is ${process.versions.node}. Install the current LTS version from https://nodejs.org.`,
    );
    return false;
  }
  const installed = readLockfile(join(projectRoot, 'node_modules', '.package-lock.json'));
  const wanted = readLockfile(join(projectRoot, 'package-lock.json'));
  if (wanted !== null && isCurrent(wanted, installed)) return true;
  // Not on standard output: `npm pack` prints the name of its file there.
  console.error('Installing dependencies (once) ...');
  // The options of the npm that runs this script are inherited, as in `npm install --global .`.
  const local = ['--global=false', '--dry-run=false'];
  const quiet = ['--loglevel=error', '--no-audit', '--no-fund'];
  if (npm(['ci', '--include=dev', '--include=optional', ...quiet, ...local])) return true;
  console.error('npm could not install the dependencies. Its message is above. You can also run `npm ci` yourself.');
  return false;
}

/** @type {(version: string) => boolean} */
export const isSupportedNode = (version) => isIn(supportedNode, version);

/**
 * Whether a version is in a range such as `^20.19.0 || >=22`. Other forms of ranges never match.
 * @type {(range: string, version: string) => boolean}
 */
function isIn(range, version) {
  const [major = 0, minor = 0, patch = 0] = version.split(/[.-]/).map(Number);
  return range.split('||').some((part) => {
    const [, sign, oldest] = /^(\^|>=|)\s*([\d.]+)$/.exec(part.trim()) ?? [];
    if (oldest === undefined) return false;
    const [oldMajor = 0, oldMinor = 0, oldPatch = 0] = oldest.split('.').map(Number);
    return (major - oldMajor || minor - oldMinor || patch - oldPatch) >= 0 && (sign === '>=' || major === oldMajor);
  });
}

/**
 * Whether node_modules contains every package in the right version. Optional packages for other systems can be missing.
 * @type {(wanted: Lockfile, installed: Lockfile | null, system?: System) => boolean}
 */
export function isCurrent(wanted, installed, system = thisSystem()) {
  if (installed === null) return false;
  return Object.entries(wanted.packages ?? {}).every(([path, entry]) => {
    if (path === '') return true;
    const found = installed.packages?.[path];
    if (found === undefined) return (entry.optional === true || entry.devOptional === true) && !isFor(system, entry);
    return found.version === entry.version && found.integrity === entry.integrity;
  });
}

/**
 * Whether this is a native package for the system. npm silently leaves it out if Node is too old, and the build then fails.
 * @type {(system: System, entry: LockedPackage) => boolean}
 */
function isFor(system, { os = [], cpu = [system.cpu], libc = [system.libc], engines = {} }) {
  const fits = os.includes(system.os) && cpu.includes(system.cpu) && libc.includes(system.libc);
  return fits && isIn(engines.node ?? '>=0', system.node);
}

/** @type {() => System} */
function thisSystem() {
  const isMusl =
    process.platform === 'linux' && !JSON.stringify(process.report?.getReport()).includes('glibcVersionRuntime');
  return { os: process.platform, cpu: process.arch, libc: isMusl ? 'musl' : 'glibc', node: process.versions.node };
}

/**
 * Null if the file is missing or damaged.
 * @type {(path: string) => Lockfile | null}
 */
function readLockfile(path) {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    return null;
  }
}

/** @type {(args: readonly string[]) => boolean} */
function npm(args) {
  const call = npmCall(args);
  return (
    spawnSync(call.command, call.args, { cwd: projectRoot, stdio: ['inherit', 2, 2], shell: call.shell }).status === 0
  );
}

/**
 * How to start npm with these arguments.
 * @type {(args: readonly string[]) => { command: string, args: string[], shell: boolean }}
 */
export function npmCall(args) {
  // npm tells its scripts where it is. Without npm, the command must be on the PATH.
  const self = process.env.npm_execpath ?? '';
  return /npm-cli\.c?js$/.test(self)
    ? { command: process.execPath, args: [self, ...args], shell: false }
    : { command: 'npm', args: [...args], shell: process.platform === 'win32' };
}
