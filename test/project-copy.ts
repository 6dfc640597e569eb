import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { buildInputs } from '../scripts/build-stamp.mjs';
import { copyFolder } from '../scripts/copy-folder.mjs';

/** A copy of all that the builds need, without some folders. It exists while the tests of the calling suite run. */
export function copyWithout(folders) {
  const copy = mkdtempSync(join(tmpdir(), 'ensemble-'));
  beforeAll(() => {
    for (const path of buildInputs) copyFolder(path, join(copy, path));
    for (const path of folders) rmSync(join(copy, path), { recursive: true });
    symlinkSync(join(process.cwd(), 'node_modules'), join(copy, 'node_modules'), 'junction');
  });
  afterAll(() => rmSync(copy, { recursive: true, force: true }));
  /** Throws unless the exit status is 0. */
  const node = (...args) => execFileSync(process.execPath, args, { cwd: copy, encoding: 'utf8', stdio: 'pipe' });
  const build = (...args) => node('node_modules/vite/bin/vite.js', 'build', '--logLevel', 'error', ...args);
  return { copy, node, build };
}
