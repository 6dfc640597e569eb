import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { copyWithout } from '../project-copy';

const readers = readdirSync('src/protocols').filter((name) => name.endsWith('-logs'));
const folders = ['src/logs', 'src/add-ons/logs', ...readers.map((name) => `src/protocols/${name}`)];

describe('Ensemble without the folders of real logs', () => {
  const { copy, node, build } = copyWithout(folders);
  const ensemble = (...args) => node('lib/ensemble.js', ...args);

  beforeAll(() => {
    build();
    build('--config', 'vite.command.config.ts');
  });

  it('passes the type checker', () => {
    expect(node('node_modules/typescript/bin/tsc', '--noEmit', '-p', 'tsconfig.json')).toBe('');
  });

  it('builds a page and a command that have no text and no address of the feature', () => {
    const built = ['dist', 'lib']
      .flatMap((folder) => readdirSync(join(copy, folder), { recursive: true }).map((file) => join(folder, file)))
      .filter((file) => /\.(?:js|css|html|json)$/.test(file))
      .map((file) => ({ file, code: readFileSync(join(copy, file), 'utf8').replace(/\/\*\*.*?\*\//gs, '') }));
    const filesWith = (pattern) => built.filter(({ code }) => pattern.test(code)).map(({ file }) => file);
    expect(filesWith(/overview-check/)).not.toEqual([]);
    expect(filesWith(/real.logs|真实日志|(?:#|overview-|ensemble )logs\b/i)).toEqual([]);
  });

  it('has the other commands, and does not know `logs`', () => {
    expect(ensemble('--help')).toMatch(/standard input\n {2}ensemble coverage/);
    expect(JSON.parse(ensemble('find', 'real logs', '--format', 'json')).map(({ id }) => id)).not.toContain(
      'overview-logs',
    );
    expect(() => ensemble('logs', '-')).toThrow(/logs is not a command; expected .* find, ask,/);
  });
});
