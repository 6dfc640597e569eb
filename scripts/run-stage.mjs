// Runs one stage of `npm test` and stops every process that it started.
import { spawn, spawnSync } from 'node:child_process';
import { constants, getPriority, setPriority } from 'node:os';
import { projectRoot } from './dependencies.mjs';
import { endWithNpm } from './end-with-npm.mjs';

/**
 * @typedef {object} StageOptions
 * @property {string} [command] what to run instead of Node
 * @property {Readonly<Record<string, string>>} [env]
 * @property {(output: string) => void} [print]
 * @property {boolean} [isPatient] whether other stages come first if the processor is busy
 */

/** A slow stage is fine, but a stage that prints nothing for this long hangs. */
export const longestSilenceMs = 5 * 60_000;
const longestGoodbyeMs = 5_000;
const isWindows = process.platform === 'win32';

/** @type {Map<number, Promise<unknown>>} */
const running = new Map();
/**
 * The stages whose first process has not ended.
 * @type {Set<number>}
 */
const alive = new Set();

/**
 * Runs a program, by default a Node script, and returns whether it succeeded.
 * @param {readonly string[]} args
 * @param {StageOptions} options
 */
export async function runStage(
  args,
  { command = process.execPath, env = {}, print = (output) => process.stdout.write(output), isPatient = false } = {},
) {
  const child = spawn(command, args, {
    cwd: projectRoot,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...env },
    // The stage leads a process group of its own, so that one signal reaches all its processes.
    detached: !isWindows,
  });
  const { pid } = child;
  if (pid === undefined) return false;
  // A larger number is a lower priority. Only root may raise a priority.
  if (isPatient) setPriority(pid, Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
  const silence = setTimeout(() => {
    print(`\nStopped: nothing was printed for ${longestSilenceMs / 60_000} minutes.\n`);
    stop(pid);
  }, longestSilenceMs);
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (output) => {
      silence.refresh();
      print(output);
    });
  }
  alive.add(pid);
  child.once('exit', () => {
    alive.delete(pid);
    // A process that the stage left behind would keep its output open, and its port.
    signalGroup(pid, 'SIGKILL');
    // On Windows, or in a process group of its own, such a process survives. Stop waiting for its output then.
    setTimeout(() => {
      for (const stream of [child.stdout, child.stderr]) stream.destroy();
    }, longestGoodbyeMs).unref();
  });
  /** @type {Promise<number | null>} */
  const closed = new Promise((resolve) => child.once('close', resolve));
  running.set(pid, closed);
  const status = await closed;
  running.delete(pid);
  clearTimeout(silence);
  return status === 0;
}

/** An interrupt ends this process, but only after all that it started. */
export function stopStagesOnInterrupt() {
  endWithNpm();
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP'])) {
    process.once(signal, async () => {
      for (const pid of running.keys()) stop(pid);
      await Promise.all(running.values());
      process.exit(128 + constants.signals[signal]);
    });
  }
  // This also runs after an error, for example if the output is closed.
  process.once('exit', () => {
    for (const pid of running.keys()) signalGroup(pid, 'SIGKILL');
  });
}

/**
 * Vitest and Playwright close their browsers and servers on SIGINT.
 * @param {number} pid
 */
function stop(pid) {
  signalGroup(pid, 'SIGINT');
  setTimeout(() => signalGroup(pid, 'SIGKILL'), longestGoodbyeMs).unref();
}

/**
 * @param {number} pid
 * @param {NodeJS.Signals} signal
 */
function signalGroup(pid, signal) {
  if (isWindows) {
    // `taskkill` finds no children of a process that has ended, and another process can have its id by now.
    if (alive.has(pid)) spawnSync('taskkill', ['/pid', `${pid}`, '/t', '/f'], { stdio: 'ignore' });
    return;
  }
  try {
    process.kill(-pid, signal);
  } catch {
    // The group has ended.
  }
}
