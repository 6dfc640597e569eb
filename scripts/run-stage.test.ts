import { spawn, spawnSync } from 'node:child_process';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { longestSilenceMs, runStage } from './run-stage.mjs';

// Only SIGKILL ends this process. The output of a stage closes after its last process has ended, so `runStage` would
// wait forever for one that it did not stop.
const child = `process.on('SIGINT', () => undefined); setInterval(() => console.log('working'), 20);`;
const startChild = `require('child_process').spawn(process.execPath, ['-e', ${JSON.stringify(child)}], { stdio: 'inherit' });`;

let printed = '';
let heard = (): void => undefined;
const print = (output: string): void => {
  printed += output;
  heard();
};
const nextOutput = (): Promise<void> =>
  new Promise((resolve) => {
    heard = resolve;
  });

const isWindows = process.platform === 'win32';
if (isWindows) console.log('These tests need a POSIX shell and signals, so they are skipped on Windows.');

beforeEach(({ skip }) => {
  skip(isWindows);
  printed = '';
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});
afterEach(() => {
  vi.useRealTimers();
});

it('stops a stage and its children when it is silent, not when it is slow', async () => {
  const stage = runStage(['-e', startChild], { print });
  for (let i = 0; i < 5; i++) {
    await nextOutput();
    vi.advanceTimersByTime(longestSilenceMs * 0.8);
  }
  expect(printed).not.toContain('Stopped');
  vi.advanceTimersByTime(longestSilenceMs);
  expect(await stage).toBe(false);
  expect(printed).toContain('Stopped: nothing was printed for 5 minutes.');
});

it('stops the children that a stage leaves behind', async () => {
  expect(await runStage(['-e', `${startChild} setTimeout(() => process.exit(0), 200)`], { print })).toBe(true);
});

it('stops waiting for a process that a stage leaves behind in another process group', async () => {
  // It ends with an error once nothing reads its output.
  const writer = `setInterval(() => process.stdout.write('working'), 20);`;
  const code = `require('child_process').spawn(process.execPath, ['-e', ${JSON.stringify(writer)}], { stdio: 'inherit', detached: true }).unref();`;
  expect(await runStage(['-e', code], { print: () => vi.advanceTimersByTime(1000) })).toBe(true);
});

const module = JSON.stringify(new URL('./run-stage.mjs', import.meta.url).href);
const npmTestCode = `import { runStage, stopStagesOnInterrupt } from ${module};
  stopStagesOnInterrupt();
  await runStage(['-e', ${JSON.stringify(startChild)}]);`;

it('never raises the priority of a patient stage', () => {
  const code = `import { setPriority } from 'node:os';
    import { runStage } from ${module};
    setPriority(19);
    await runStage(['-p', 'os.getPriority() + ""'], { isPatient: true });`;
  const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', code], { encoding: 'utf8' });
  expect([stdout, stderr]).toEqual(['19\n', '']);
});

it('stops every stage before an interrupt ends npm test', async () => {
  const npmTest = spawn(process.execPath, ['--input-type=module', '-e', npmTestCode]);
  npmTest.stdout.once('data', () => npmTest.kill('SIGTERM'));
  expect(await new Promise((resolve) => npmTest.once('close', resolve))).toBe(143);
});

it('stops every stage if npm is killed', async () => {
  // Like npm, this shell does not pass signals on.
  const shell = spawn('sh', ['-c', '"$0" --input-type=module -e "$CODE"; exit', process.execPath], {
    env: { ...process.env, CODE: npmTestCode, npm_lifecycle_event: 'test' },
  });
  shell.stdout.once('data', () => shell.kill('SIGKILL'));
  await new Promise((resolve) => shell.once('close', resolve));
});
