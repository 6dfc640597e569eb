import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../../src/cli/folder-fixture';
import { packSource } from '../../src/cli/pack/pack-source';
import { answerTo } from '../command-line';

it.each([
  ['pack', 'a.html', 210],
  ['pack', 'a.txt', 140],
  ['lesson', 'a.md', 140],
  ['replay', 'a.json', 70],
])('%s refuses %s with %d MB before it reads it', async (command, name, megabytes) => {
  const file = join(folderWith({ [name]: 'some text\n' }), name);
  truncateSync(file, megabytes * 2 ** 20);
  // The page is not built, which `pack` itself would report first.
  const call = () => (command === 'pack' ? packSource({ file, language: 'en' }) : answerTo([command, file]));
  const before = process.memoryUsage().arrayBuffers;
  expect(await call()).toMatchObject({ status: 2, errors: [expect.stringContaining('bytes')] });
  expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(30 * 2 ** 20);
});
