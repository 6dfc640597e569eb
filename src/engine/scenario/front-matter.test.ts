import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse, parseDocument, stringify } from 'yaml';
import { cutScenario } from './front-matter';

const cutOf = (yaml: string, task?) => cutScenario({ file: 'a.txt', text: `---\n${yaml}\n---\ncrash S1` }, task);

function fieldsOf(yaml: string, task?) {
  const cut = cutOf(yaml, task);
  return cut.ok ? cut.parts.fields : cut.problems;
}

describe('front matter', () => {
  it('is what the YAML library reads, if that has written it', async () => {
    const text = fc
      .string({ unit: fc.constantFrom(...'ab 1:#-"\'\\,[]{}|>&*!?\n\t你'), maxLength: 30 })
      .filter((each) => !/^\s*\t\s*\n/.test(each));
    const key = fc.constantFrom('title', 'summary', 'en', 'config', '/a', 'seed');
    const { value } = fc.letrec((tie) => ({
      value: fc.oneof(
        { maxDepth: 3 },
        text,
        fc.array(tie('value'), { maxLength: 3 }),
        fc.dictionary(key, tie('value')),
      ),
    }));
    await fc.assert(
      fc.property(fc.dictionary(key, value), fc.constantFrom('any', 'flow'), (fields, collectionStyle) => {
        const yaml = stringify(fields, { collectionStyle, lineWidth: 30 }).slice(0, -1);
        // The library cannot read all that it writes.
        fc.pre(parseDocument(yaml).errors.length === 0);
        expect(fieldsOf(yaml)).toEqual(parse(yaml, { schema: 'failsafe' }));
      }),
      { seed: 1, numRuns: 60 },
    );
  });

  it.each([
    ['config:\n\ttickTime: 5\n\tinitLimit: 2', { config: { tickTime: '5', initLimit: '2' } }],
    ['config:\n\u3000tickTime:\u00a05\u00a0# fast', { config: { tickTime: '5' } }],
    ['a:\n\u00a0\u00a0p: |\n\u00a0\u00a0\u00a0x\n\u00a0\u00a0\u00a0\u00a0y', { a: { p: 'x\n\u00a0y\n' } }],
    ['a: |\n  x\n# why\n y\nb: c', { a: 'x\n\ny\n', b: 'c' }],
    [' title: a\nservers: 3', { title: 'a', servers: '3' }],
    ['servers：3\nSeed:7\nconfig：\n  tickTime： 5', { servers: '3', seed: '7', config: { tickTime: '5' } }],
    ['servers: [1，2，3]\nobservers: 【4、5】', { servers: ['1', '2', '3'], observers: ['4', '5'] }],
    ['timing: ｛latency：1ms，disk：2ms｝', { timing: { latency: '1ms', disk: '2ms' } }],
    ['title: {en: “A, b”，zh-CN: 你好，世界}', { title: { en: 'A, b', 'zh-CN': '你好，世界' } }],
    ['title: ‘A’\nznodes:\n  /a：“x: y”', { title: 'A', znodes: { '/a': 'x: y' } }],
    ['title: Exercise 1: the crash\nsummary: @ann', { title: 'Exercise 1: the crash', summary: '@ann' }],
    [`znodes: {/${'a'.repeat(2000)}: x}`, { znodes: { [`/${'a'.repeat(2000)}`]: 'x' } }],
  ])('can be typed as %j', (yaml, fields) => expect(fieldsOf(yaml)).toEqual(fields));

  it.each([
    'title: “Split brain” and “fencing”',
    'title: 【作业】Raft：选举，日志',
    'summary:\n  Raft：一种算法\n  seed：5',
    'summary: "a：\n  “b”，c"',
    'summary: |\n  \u3000\u3000servers：3\n\n  #1 is first',
    'znodes: {/a: "“x”，\u00a0y", /b：c: ，ＡＢ}',
    'znodes:\n  /a:\n    acl:\n      world:anyone:r',
  ])('keeps the texts of %j', (yaml) => expect(fieldsOf(yaml)).toEqual(parse(yaml)));

  it('keeps curly quotes as data in revision 2', () => {
    const old = { znodes: { '/a': '“x”' } };
    expect(fieldsOf('revision: 2\nznodes: {/a: “x”}')).toMatchObject(old);
    expect(fieldsOf('znodes: {/a: “x”}', { revision: null })).toEqual(old);
    expect(fieldsOf('znodes: {/a: “x”}', { revision: 3 })).toEqual({ znodes: { '/a': 'x' } });
  });

  it('has no comments in a block, and ends at a line that is indented too little, in a task of revision 2', () =>
    expect(fieldsOf(' a: |\n   x\n\n   # y\n   z\nb: c', { revision: 2 })).toEqual({ a: 'x\nz\n' }));

  it.each([
    ['seed: 1\ntitle: "open\nservers: 3', 3, 'quote'],
    ['servers: [1, 2\nseed: 1', 2, 'bracket'],
    ['seed: 1\nconfig: {a: 1, a: 2}', 3, 'twice'],
    ['title: "C:\\data"', 2, 'escape'],
    ['seed: 1\n  servers: 3', 2, 'indentation'],
    ['seed: 1\nservers 3', 3, 'sign'],
    ['title: [Draft] one', 2, 'text'],
    ['seed: !odd 1', 2, 'text'],
  ])('names the line and the cause of %j', (yaml, line, what) =>
    expect(fieldsOf(yaml)).toMatchObject([{ line, expected: { id: 'scenario.yaml', values: { what } } }]),
  );

  it.each([`a: ${'['.repeat(100_000)}`, `a:\n${'- '.repeat(100_000)}`])('has a limit of nesting (%#)', (yaml) =>
    expect(fieldsOf(yaml)).toMatchObject([{ expected: { id: 'scenario.nesting', values: { what: '32' } } }]),
  );

  it('can follow empty lines and comments, and they count as lines', () => {
    const cut = cutScenario({ file: 'a.txt', text: '\n# Exercise 1\n—\nseed: 1\n—\ncrash S1' });
    expect(cut).toMatchObject({ parts: { fields: { seed: '1' }, firstLine: 6 } });
    expect(cut.locate(['seed'], '1')).toEqual({ file: 'a.txt', line: 4, column: 7 });
  });

  it('cannot follow other text', () =>
    expect(cutScenario({ file: 'a.txt', text: '\nExercise 1\n---\nseed: 1\n---\n' })).toMatchObject({
      problems: [{ line: 2, found: 'Exercise 1', expected: { id: 'scenario.frontMatterStart' } }],
    }));
});
