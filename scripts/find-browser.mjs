// Finds a Chromium for the end-to-end tests, or installs one.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { delimiter, join } from 'node:path';
import { projectRoot } from './dependencies.mjs';
import { runStage } from './run-stage.mjs';

/** @typedef {Readonly<Record<string, string | undefined>>} Environment */
/** @typedef {readonly string[]} Command */

/** `npm test` sets this, so that only one process searches. */
export const browserVariable = 'ENSEMBLE_BROWSER';

const namingVariables = [
  browserVariable,
  'CHROME_PATH',
  'CHROMIUM_PATH',
  'PUPPETEER_EXECUTABLE_PATH',
  'PLAYWRIGHT_CHROMIUM_EXECUTABLE_PATH',
];

// Prefer the headless shell: it renders the same page with a third less work.
const commands = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'microsoft-edge',
];

/** Finds a browser that starts: first from the environment, then Playwright's own, then the system's. */
export function findBrowser() {
  return firstThatStarts(candidates(process.env, process.platform, playwrightPath()), starts);
}

/** Firefox is tested only if it is installed. */
export function findFirefox() {
  const installed = {
    win32: [`${process.env.PROGRAMFILES}\\Mozilla Firefox\\firefox.exe`],
    darwin: ['/Applications/Firefox.app/Contents/MacOS/firefox'],
  };
  const paths = Reflect.get(installed, process.platform) ?? onPath(process.env, ['firefox', 'firefox-esr']);
  return firstThatStarts(paths, starts);
}

/**
 * WebKit is tested only if its driver is installed, and a virtual screen for it.
 * @type {() => { driver: string, screen: string } | null}
 */
export function findWebKit() {
  const [driver, screen] = ['WebKitWebDriver', 'Xvfb'].map((name) => onPath(process.env, [name]).find(existsSync));
  return driver === undefined || screen === undefined ? null : { driver, screen };
}

/**
 * Like `findBrowser`, but installs a browser if there is none.
 * @param {(output: string) => void} print
 * @returns {Promise<string | null>}
 */
export async function ensureBrowser(print) {
  const found = findBrowser();
  if (found !== null) return found;
  print('There is no Chromium here. Installing one ...\n');
  // As a stage, an installation that hangs is stopped.
  /** @param {Command} command */
  const run = ([command = '', ...args]) => runStage(args, { command, print });
  const hasApt = succeeds('apt-get', ['--version']);
  const installed = await firstInstalled(installCommands(aptCommand(hasApt, process.getuid?.())), run, findBrowser);
  if (installed === null) print(adviceWithoutBrowser(hasApt));
  return installed;
}

/** @type {(hasApt: boolean) => string} */
function adviceWithoutBrowser(hasApt) {
  const command = hasApt ? 'sudo apt-get install chromium' : 'npx playwright install --with-deps chromium';
  return `There is no Chromium, and it could not be installed. Set CHROME_PATH to Chromium or Chrome, or type:\n\n    ${command}\n\n`;
}

/**
 * The commands that may install a browser, best first.
 * @param {Command | null} apt
 * @returns {readonly Command[]}
 */
export function installCommands(apt) {
  const cli = join(projectRoot, 'node_modules', 'playwright', 'cli.js');
  const playwright = [process.execPath, cli, 'install', 'chromium'];
  if (apt === null) return [playwright];
  const install = [...apt, 'install', '-y', '--no-install-recommends'];
  return [
    [...apt, 'update'],
    [...install, 'chromium-headless-shell'],
    // Not every distribution has the headless shell.
    [...install, 'chromium'],
    [...playwright, '--with-deps'],
  ];
}

/**
 * Runs the commands until there is a browser.
 * @param {readonly Command[]} commands
 * @param {(command: Command) => Promise<unknown>} run
 * @param {() => string | null} find
 * @returns {Promise<string | null>}
 */
export async function firstInstalled(commands, run, find) {
  for (const command of commands) {
    await run(command);
    const browser = find();
    if (browser !== null) return browser;
  }
  return null;
}

/** @type {(env: Environment, platform: string, playwrights: string | null) => readonly string[]} */
export function candidates(env, platform, playwrights) {
  const named = namingVariables.flatMap((name) => env[name] || []);
  return [...named, ...(playwrights === null ? [] : [playwrights]), ...systemPaths(env, platform)];
}

/** @type {(paths: readonly string[], startsFrom: (path: string) => boolean) => string | null} */
export function firstThatStarts(paths, startsFrom) {
  return paths.find((path) => startsFrom(path)) ?? null;
}

/** @type {(env: Environment, platform: string) => readonly string[]} */
function systemPaths(env, platform) {
  if (platform === 'win32') return windowsPaths(env);
  return [...(platform === 'darwin' ? macPaths(env) : []), ...onPath(env, commands)];
}

/** @type {(env: Environment, names: readonly string[]) => readonly string[]} */
function onPath(env, names) {
  const folders = (env.PATH ?? '').split(delimiter).filter((folder) => folder !== '');
  return names.flatMap((name) => folders.map((folder) => join(folder, name)));
}

/** @type {(env: Environment) => readonly string[]} */
function macPaths(env) {
  const names = ['Google Chrome', 'Chromium', 'Microsoft Edge'];
  const folders = ['/Applications', join(env.HOME ?? '', 'Applications')];
  return folders.flatMap((folder) => names.map((name) => `${folder}/${name}.app/Contents/MacOS/${name}`));
}

/** @type {(env: Environment) => readonly string[]} */
function windowsPaths(env) {
  const programs = ['Google\\Chrome\\Application\\chrome.exe', 'Chromium\\Application\\chrome.exe'];
  const edge = 'Microsoft\\Edge\\Application\\msedge.exe';
  const folders = [env.PROGRAMFILES, env['PROGRAMFILES(X86)'], env.LOCALAPPDATA];
  return folders.flatMap((folder) => (folder ? [...programs, edge].map((program) => `${folder}\\${program}`) : []));
}

/**
 * The path of Playwright's own Chromium, even if it is not downloaded.
 * @type {() => string | null}
 */
function playwrightPath() {
  try {
    return createRequire(import.meta.url)('playwright-core').chromium.executablePath();
  } catch {
    return null;
  }
}

/**
 * Some distributions install only a script that points to an app store, so start the browser to check it.
 * @type {(path: string) => boolean}
 */
function starts(path) {
  if (!existsSync(path)) return false;
  // On Windows, Chrome opens a window for this option.
  if (process.platform === 'win32') return true;
  return spawnSync(path, ['--version'], { stdio: 'ignore', timeout: 60_000 }).status === 0;
}

/**
 * How to call apt-get. Null unless the user is root, because a test must not raise its own rights.
 * @type {(hasApt: boolean, userId: number | undefined) => Command | null}
 */
export function aptCommand(hasApt, userId) {
  return hasApt && userId === 0 ? ['env', 'DEBIAN_FRONTEND=noninteractive', 'apt-get'] : null;
}

/**
 * @param {string} command
 * @param {readonly string[]} args
 * @returns {boolean}
 */
function succeeds(command, args) {
  return spawnSync(command, [...args], { stdio: 'ignore', timeout: 60_000 }).status === 0;
}
