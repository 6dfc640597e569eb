// Runs a set of tests, `quick` or `long`, to its end, and prints the count in the last line. It first installs missing
// dependencies and a browser.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  firstOf,
  problemsOfPage,
  problemsOfSize,
  problemsOfWorkers,
  problemsOfYaml,
  sizeTable,
  totalOf,
} from './check-dist.mjs';
import { problemsOfOffline } from './check-offline.mjs';
import { countPlaywright, countVitest } from './count-tests.mjs';
import { ensureDependencies, projectRoot } from './dependencies.mjs';
import { browserVariable, ensureBrowser } from './find-browser.mjs';
import { runStage, stopStagesOnInterrupt } from './run-stage.mjs';
import { withoutPassedTests } from './without-passed-tests.mjs';

/** @typedef {import('./count-tests.mjs').Count} Count */

const set = process.argv[2] === 'long' ? 'long' : 'quick';
const progressEveryMs = { quick: 20_000, long: 60_000 }[set];
const dist = join(projectRoot, 'dist');
const results = join(projectRoot, 'test-results');
const soFar = { unit: 0, browser: 0 };

stopStagesOnInterrupt();
const browser = ensureDependencies() ? await ensureBrowser((output) => process.stdout.write(output)) : null;
const start = performance.now();
const counts = browser === null ? [oneCheck(false)] : await runAll(browser);
const total = counts.reduce((a, b) => ({ passed: a.passed + b.passed, failed: a.failed + b.failed }));
console.log(countText(total));
process.exitCode = total.failed === 0 ? 0 : 1;

/**
 * The stages run at the same time, so that no core is idle: the build uses only one, and browsers often wait.
 * @type {(browser: string) => Promise<readonly Count[]>}
 */
async function runAll(browser) {
  mkdirSync(results, { recursive: true });
  say(`the ${set} tests, with ${browser}`);
  setInterval(
    () => say(`... ${soFar.unit} files of unit tests, ${soFar.browser} browser tests`),
    progressEveryMs,
  ).unref();
  const built = reported('build', runBuild());
  const inBrowser = built.then(() => reported('browser tests', runPlaywright(browser)));
  return Promise.all([...(set === 'quick' ? checkCode() : []), built, inBrowser, reported('unit tests', runVitest())]);
}

/** @type {() => readonly Promise<Count>[]} */
function checkCode() {
  return Object.entries({
    lint: [tool('@biomejs/biome/bin/biome'), 'ci', '--error-on-warnings', '--colors=off'],
    'type check': [tool('typescript/bin/tsc'), '--noEmit', '-p', 'tsconfig.json'],
  }).map(([name, args]) => reported(name, runStage(args).then(oneCheck)));
}

/** @type {() => Promise<Count>} */
async function runBuild() {
  // Otherwise, after a failed build, the tests would use the old one.
  rmSync(dist, { recursive: true, force: true });
  for (const config of ['vite.command.config.ts', 'vite.config.ts'])
    if (!(await runStage([tool('vite/bin/vite.js'), 'build', '-c', config, '--logLevel=warn']))) return oneCheck(false);
  const page = readFileSync(join(dist, 'index.html'), 'utf8');
  const problems = [
    ...problemsOfPage(page),
    ...problemsOfOffline(dist),
    ...problemsOfSize(dist),
    ...problemsOfYaml(dist),
    ...problemsOfWorkers(dist),
  ];
  writeFileSync(join(results, 'sizes.txt'), sizeTable(dist));
  say([`the first download has ${(totalOf(firstOf(dist)) / 1000).toFixed(1)} kB`, ...problems].join('\n'));
  return oneCheck(problems.length === 0);
}

/** @type {() => Promise<Count>} */
async function runVitest() {
  const report = join(results, `unit-${set}.json`);
  rmSync(report, { force: true });
  // A missing golden fails and is not written.
  const options = [`--project=${set}*`, '--update=none', '--allowOnly=false'];
  // One line for each file, and none for a slow test.
  const reporters = [
    '--reporter=default',
    '--slowTestThreshold=1000000',
    '--reporter=json',
    `--outputFile.json=${report}`,
  ];
  const print = withoutPassedTests(console.log, () => soFar.unit++);
  const ok = await runStage([tool('vitest/vitest.mjs'), 'run', ...options, ...reporters], { print, isPatient: true });
  return countVitest(readJson(report), ok);
}

/** @type {(browser: string) => Promise<Count>} */
async function runPlaywright(browser) {
  const report = join(results, `e2e-${set}.json`);
  rmSync(report, { force: true });
  const ok = await runStage([tool('playwright/cli.js'), 'test', `--project=${set}*`, '--reporter=list,json'], {
    env: { [browserVariable]: browser, PLAYWRIGHT_JSON_OUTPUT_FILE: report },
    print: withoutPassedTests(console.log, () => soFar.browser++),
  });
  return countPlaywright(readJson(report), ok);
}

/** @type {(name: string, stage: Promise<Count>) => Promise<Count>} */
async function reported(name, stage) {
  const count = await stage;
  say(`${name}: ${countText(count)}`);
  return count;
}

/** @type {(text: string) => void} */
function say(text) {
  const seconds = Math.round((performance.now() - start) / 1000);
  console.log(`[${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}] ${text}`);
}

/** @type {(ok: boolean) => Count} */
function oneCheck(ok) {
  return ok ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 };
}

/** @type {(path: string) => string} */
function tool(path) {
  return join(projectRoot, 'node_modules', path);
}

/** @param {string} path */
function readJson(path) {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    return null;
  }
}

/** @type {(count: Count) => string} */
function countText(count) {
  return `${count.passed} passed, ${count.failed} failed`;
}
