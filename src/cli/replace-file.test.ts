import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { filesIn, folderWith } from './folder-fixture';

it('ends at Ctrl-C, and leaves only the old file', ({ skip }) => {
  skip(process.platform === 'win32', 'Windows cannot send Ctrl-C to a single process');
  const folder = folderWith({ out: 'old' });
  const program = `
    import { replaceFile } from '${new URL('./replace-file.ts', import.meta.url)}';
    function* pieces() {
      yield 'new';
      process.kill(process.pid, 'SIGINT');
      for (;;);
    }
    replaceFile(${JSON.stringify(join(folder, 'out'))}, pieces());`;
  const hooks = `--import=${new URL('../../scripts/register-hooks.mjs', import.meta.url)}`;
  const { signal } = spawnSync(process.execPath, [hooks, '--input-type=module', '--eval', program], {
    timeout: 60_000,
  });
  expect([signal, filesIn(folder)]).toEqual(['SIGINT', { out: 'old' }]);
});
