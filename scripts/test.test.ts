import { spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../src/cli/folder-fixture';

it('runs the other stages if it can get no browser', () => {
  const project = folderWith({
    'package.json': '{"engines": {"node": ">=20"}}',
    'package-lock.json': '{}',
    'node_modules/.package-lock.json': '{}',
    'node_modules/@biomejs/biome/bin/biome': '',
    'node_modules/typescript/bin/tsc': '',
    'node_modules/vite/bin/vite.js': 'console.log("Vite ran"); process.exitCode = 1;',
    'node_modules/vitest/vitest.mjs': 'console.log("Vitest ran");',
    'scripts/find-browser.mjs': 'export const browserVariable = "BROWSER", ensureBrowser = async () => null;',
  });
  cpSync(import.meta.dirname, join(project, 'scripts'), { recursive: true, force: false });
  const { status, stdout } = spawnSync(process.execPath, [join(project, 'scripts/test.mjs')], { encoding: 'utf8' });
  for (const line of ['lint: 1 passed', 'type check: 1 passed', 'Vite ran', 'Vitest ran'])
    expect(stdout).toContain(line);
  expect(stdout).toContain('browser tests: 0 passed, 1 failed');
  expect(status).toBe(1);
});
