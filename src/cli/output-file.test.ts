import { linkSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { answer } from './answer';
import { readArguments } from './arguments';
import { filesIn, folderWith } from './folder-fixture';
import { withOutputFile } from './output-file';
import { refuse } from './refuse';

const ensemble = (...args: readonly string[]) => answer(readArguments(args), { input: Readable.from(['ls /\n']) });

describe('--output', () => {
  it.each([
    [0, 'note "中文"\nrun 1ms\n'],
    [1, 'run 1ms\nexpect leader S1\n'],
  ])('replaces a file by what a run with status %i prints', async (status, scenario) => {
    const folder = folderWith({ scenario, out: 'old' });
    const args = ['run', join(folder, 'scenario'), '--language', 'zh-CN'];
    const printed = await ensemble(...args);
    expect(await ensemble(...args, '--output', join(folder, 'out'))).toEqual({ ...printed, status, output: [] });
    expect(filesIn(folder)).toEqual({ scenario, out: [...printed.output].join('') });
  });

  it('saves the session of a console', async () => {
    const folder = folderWith({});
    expect(await ensemble('console', '--output', join(folder, 'out'))).toEqual({ status: 0, output: [], errors: [] });
    expect(filesIn(folder).out).toContain('ls /\n[zookeeper]\n');
  });

  it('keeps the file if the input is wrong', async () => {
    const folder = folderWith({ scenario: 'nonsense', out: 'old' });
    expect((await ensemble('run', join(folder, 'scenario'), '--output', join(folder, 'out'))).status).toBe(2);
    expect(filesIn(folder)).toEqual({ scenario: 'nonsense', out: 'old' });
  });

  it('keeps the file if the command fails while it writes', async () => {
    const folder = folderWith({ out: 'old' });
    function* output() {
      yield 'x'.repeat(100_000);
      throw new Error('a bug');
    }
    const request = readArguments(['list', '--output', join(folder, 'out')]);
    await expect(withOutputFile(request, async () => ({ status: 0, output: output(), errors: [] }))).rejects.toThrow(
      'a bug',
    );
    expect(filesIn(folder)).toEqual({ out: 'old' });
  });

  it.each([
    ['folderMissing', 'missing/out'],
    ['fileIsDirectory', '.'],
    ['outputIsInput', 'scenario'],
  ])('answers %s for %s', async (id, path) => {
    const folder = folderWith({ scenario: 'run 1ms' });
    const file = join(folder, path);
    expect(await ensemble('run', join(folder, 'scenario'), '--output', file)).toEqual(
      refuse('en', `cli.${id}`, { file }),
    );
    expect(filesIn(folder)).toEqual({ scenario: 'run 1ms' });
  });

  // On Linux, only a hard link gives a file a second name, as another case does on Windows.
  it.each([
    ['run', 'input'],
    ['replay', 'input'],
    ['check', 'input'],
    ['explain', 'input'],
    ['history', 'input'],
    ['console', 'input'],
    ['lesson', 'input'],
    ['ask', 'input'],
    ['pack', 'input'],
    ['rule', 'decide', 'input'],
    ['experiment', 'outage', '--setup', 'input'],
    ['logs', 'other', 'input'],
    ['grade', 'input', 'other'],
    ['grade', 'other', 'input'],
  ])('refuses another name of an input of %s %s', async (...args) => {
    const folder = folderWith({ input: 'run 1ms', other: '' });
    const file = join(folder, 'alias');
    linkSync(join(folder, 'input'), file);
    const paths = args.map((arg) => (['input', 'other'].includes(arg) ? join(folder, arg) : arg));
    expect(await ensemble(...paths, '--output', file)).toEqual(refuse('en', 'cli.outputIsInput', { file }));
    expect(filesIn(folder)).toEqual({ input: 'run 1ms', alias: 'run 1ms', other: '' });
  });

  it('keeps a file that the command has read without an argument', async () => {
    const file = join(folderWith({ picture: 'old' }), 'picture');
    const command = async () => ({ status: 0, output: ['new'], errors: [], otherInputs: [file] });
    expect(await withOutputFile(readArguments(['list', '--output', file]), command)).toEqual(
      refuse('en', 'cli.outputIsInput', { file }),
    );
  });

  it('does not take the next option for its file', () =>
    expect(readArguments(['list', '--output', '--help'])).toMatchObject({ id: 'cli.badOption', found: '--output' }));
});
