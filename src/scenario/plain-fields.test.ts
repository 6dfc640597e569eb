import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { shippedScenarios } from '../cli/shipped';
import { cutScenario } from './front-matter';
import { cutPlain } from './plain-fields';

const scenario = (...fields: string[]) => ({ file: 'a.txt', text: ['---', ...fields, '---', 'crash S1'].join('\n') });

describe('the front matter that the page reads', () => {
  const shipped = shippedScenarios().map(({ id, path }) => ({ file: id, text: readFileSync(path, 'utf8') }));
  const written = [
    scenario(),
    scenario('# a comment', '', 'servers: 5 # five', 'title: "A: \\"b\\" # \\u4e2d"', "summary: 'it''s {1}, [2]'"),
    scenario('config:', '  groups: [[S1], [S2, S3]]', '  weights: { S1: 1, "S 2": 2 }', 'empty:', 'list: []'),
    scenario('a:', '    b:', '     c: d', '    e: http://x/#y', 'time: 10:30', '__proto__: {a: -1}'),
  ];

  it('is the same as with the YAML library', () => {
    expect(shipped.length).toBeGreaterThan(50);
    for (const source of [...shipped, ...written]) {
      const [plain, yaml] = [cutPlain(source), cutScenario(source)];
      expect([source.text, plain.ok && plain.parts]).toEqual([source.text, yaml.ok && yaml.parts]);
    }
  });

  it.each([
    [['a: |', '  one: "1"', '    two # [2', '  three', 'b: c'], { a: 'one: "1"\n  two # [2\nthree\n', b: 'c' }],
    [['a:', '  b: |  ', '    one', '  c: |', '   two'], { a: { b: 'one\n', c: 'two\n' } }],
    [['a: |', 'b: c | d'], { a: '', b: 'c | d' }],
  ])('reads the lines after `|` as one text, like the YAML library: %j', (lines, fields) => {
    for (const cut of [cutPlain, cutScenario]) expect(cut(scenario(...lines))).toMatchObject({ parts: { fields } });
  });

  it('skips empty lines and comments after `|`', () => {
    const cut = cutPlain(scenario('a: |', '  one', '', '  # why', '  two'));
    expect(cut).toMatchObject({ parts: { fields: { a: 'one\ntwo\n' } } });
  });

  it('has the same places for mistakes', () => {
    const source = scenario('config:', '  groups: [[S1], [S2]]', 'rules: { a: off }');
    const [plain, yaml] = [cutPlain(source), cutScenario(source)];
    if (!plain.ok || !yaml.ok) throw new Error('the front matter is valid');
    for (const [path, found] of [
      [['config', 'groups', 1, 0], 'S2'],
      [['config', 'groups'], 'groups'],
      [['rules', 'a'], 'off'],
      [['rules', 'a'], 'a'],
      [['config', 'missing'], ''],
      [['missing'], ''],
    ] as const)
      expect([path, plain.locate(path, found)]).toEqual([path, yaml.locate(path, found)]);
  });

  it.each([
    [['servers 5'], 2, 1],
    [['servers: 5', '  seed: 1'], 3, 3],
    [['servers: [1, 2'], 2, 15],
    [['servers: 5', 'servers: 3'], 3, 1],
    [['a: "b" c'], 2, 7],
    [['a: b: c'], 2, 5],
    [['a: {b}'], 2, 5],
    [['a: &b c'], 2, 4],
    [['a:', '- b'], 3, 1],
    [['a: | b'], 2, 4],
  ])('names the line and column of a mistake: %j', (fields, line, column) => {
    const cut = cutPlain(scenario(...fields));
    expect(cut).toMatchObject({ ok: false, problems: [{ line, column, expected: { id: 'scenario.field' } }] });
  });
});
