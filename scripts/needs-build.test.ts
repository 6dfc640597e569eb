import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { projectRoot } from './dependencies.mjs';
import { needsBuild } from './needs-build.mjs';

const here = { npm_config_local_prefix: projectRoot };
const elsewhere = { npm_config_local_prefix: tmpdir() };

describe('prepare', () => {
  it.each([
    ['npm pack', { ...here, npm_command: 'pack' }],
    ['npm link', { ...here, npm_command: 'link' }],
    ['a global installation', { ...here, npm_command: 'install', npm_config_global: 'true' }],
    ['an installation from git', { ...elsewhere, npm_command: 'install' }],
    ['npm ci in a project that depends on it', { ...elsewhere, npm_command: 'ci' }],
    ['another package manager', {}],
  ])('builds for %s', (_, env) => expect(needsBuild(env, projectRoot)).toBe(true));

  it.each([
    ['npm ci in a checkout', { ...here, npm_command: 'ci' }],
    ['npm install in a checkout', { ...here, npm_command: 'install' }],
  ])('does not build for %s', (_, env) => expect(needsBuild(env, projectRoot)).toBe(false));

  it('builds for npx in a checkout only if the command or the page is missing', () => {
    const root = mkdtempSync(join(tmpdir(), 'ensemble-'));
    onTestFinished(() => rmSync(root, { recursive: true }));
    const env = { npm_config_local_prefix: root, npm_command: 'exec' };
    for (const file of ['lib/ensemble.js', 'dist/index.html']) {
      expect(needsBuild(env, root)).toBe(true);
      mkdirSync(dirname(join(root, file)));
      writeFileSync(join(root, file), '');
    }
    expect(needsBuild(env, root)).toBe(false);
    expect(needsBuild({ ...env, npm_command: 'pack' }, root)).toBe(true);
  });
});
