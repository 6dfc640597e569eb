import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { folderWith } from '../src/cli/folder-fixture';
import { isCurrent, isSupportedNode } from './dependencies.mjs';

describe('isSupportedNode', () => {
  it.each(['20.19.0', '20.20.1', '22.12.0', '24.0.0', '100.1.0'])('accepts %s', (version) => {
    expect(isSupportedNode(version)).toBe(true);
  });

  it.each(['20.18.9', '21.7.3', '22.0.0', '22.11.0', '23.11.0', '19.99.0', '8.0.0', '2.19.0'])(
    'refuses %s',
    (version) => {
      expect(isSupportedNode(version)).toBe(false);
    },
  );
});

describe('isCurrent', () => {
  const root = { version: '0.1.0' };
  const react = { version: '19.0.0', integrity: 'sha512-a' };
  const wanted = {
    packages: {
      '': root,
      'node_modules/react': react,
      'node_modules/other-system': { version: '1.0.0', optional: true },
    },
  };

  it('holds when every package for this system is there', () => {
    expect(isCurrent(wanted, { packages: { 'node_modules/react': react } })).toBe(true);
  });

  it.each([
    [false, 'this system', {}],
    [true, 'another operating system', { os: 'darwin' }],
    [true, 'another processor', { cpu: 'arm64' }],
    [true, 'another C library', { libc: 'musl' }],
    [true, 'a Node that the package excludes', { node: '22.11.0' }],
  ])('is %s without a native package, on %s', (expected, _, difference) => {
    const engines = { node: '^20.19.0 || >= 22.12' };
    const native = { optional: true, os: ['linux'], cpu: ['x64'], libc: ['glibc'], engines };
    const system = { os: 'linux', cpu: 'x64', libc: 'glibc', node: '24.1.0', ...difference };
    expect(isCurrent({ packages: { 'node_modules/native': native } }, { packages: {} }, system)).toBe(expected);
  });

  it.each([
    ['nothing was installed', null],
    ['the record is empty', {}],
    ['a package is missing', { packages: { 'node_modules/extra': react } }],
    ['a version differs', { packages: { 'node_modules/react': { ...react, version: '18.0.0' } } }],
    ['the content differs', { packages: { 'node_modules/react': { ...react, integrity: 'sha512-b' } } }],
    [
      'an optional package is there in another version',
      { packages: { 'node_modules/react': react, 'node_modules/other-system': { version: '0.9.0', optional: true } } },
    ],
  ])('fails when %s', (_case, installed) => {
    expect(isCurrent(wanted, installed)).toBe(false);
  });
});

it('installs a package that asks for a newer Node without a warning, even if npm is strict', () => {
  const root = { name: 'project', engines: { node: '>=20' }, devDependencies: { picky: 'file:picky' } };
  const picky = { name: 'picky', version: '1.0.0', engines: { node: '>=1000' } };
  const packages = {
    '': root,
    'node_modules/picky': { resolved: 'picky', link: true },
    picky: { ...picky, dev: true },
  };
  const project = folderWith({
    'package.json': JSON.stringify(root),
    'package-lock.json': JSON.stringify({ lockfileVersion: 3, packages }),
    'picky/package.json': JSON.stringify(picky),
    'scripts/dependencies.mjs': readFileSync(new URL('dependencies.mjs', import.meta.url), 'utf8'),
    'install.mjs':
      "import { ensureDependencies } from './scripts/dependencies.mjs'; console.log(ensureDependencies());",
  });
  const npmSettings = { npm_config_engine_strict: 'true', npm_config_loglevel: 'warn', npm_config_offline: 'true' };
  const env = { ...process.env, ...npmSettings, npm_config_local_prefix: project };
  const { stdout, stderr } = spawnSync(process.execPath, ['install.mjs'], { cwd: project, env, encoding: 'utf8' });
  expect(stderr).not.toContain('EBADENGINE');
  expect(stdout).toBe('true\n');
  expect(existsSync(join(project, 'node_modules/picky'))).toBe(true);
});
