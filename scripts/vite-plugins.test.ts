import { describe, expect, it } from 'vitest';
import { cutScenario } from '../src/scenario/front-matter';
import { compiled, joined, listOf } from './vite-catalogues.mjs';
import { moduleOf, studyModule, withTranslationsApart } from './vite-scenarios.mjs';
import { withoutCitations, withoutSources } from './vite-uncited.mjs';

const run = async (code: string) => (await import(`data:text/javascript,${encodeURIComponent(code)}`)).default;

describe('a scenario as a module', () => {
  it('contains its front matter as text, and its lines without comments', () => {
    const text = '---\ntitle: {en: "A: b", zh-CN: 甲}\nservers: 1.10\n---\nnote "x"\n# Now wait.\nrun 1s\n';
    const code = moduleOf(cutScenario({ file: 'a.txt', text }));
    expect(JSON.parse(code.replace(/^export default (.*);$/, '$1'))).toEqual({
      fields: { title: { en: 'A: b', 'zh-CN': '甲' }, servers: '1.10' },
      firstLine: 5,
      lines: ['note "x"', '', 'run 1s', ''],
    });
  });

  it('has the same parts in the module of the study mode, which keeps the languages apart', async () => {
    const cuts = ['a', 'b'].map((name) =>
      cutScenario({
        file: name,
        text: `---\ntopic: ${name}\n---\n[en]\nask: ${name}?\n\n[zh-CN]\nask: 甲${name}é𠀀\n`,
      }),
    );
    const code = studyModule(['a', 'b'], cuts);
    const [a, b] = await Promise.all(cuts.map((cut) => run(moduleOf(cut))));
    expect(await run(code)).toEqual({ a, b });
    expect(code).toMatch(/ask: b\?.*\[zh-CN\]\\t.a/s);
    expect(code.match(/甲/g)).toHaveLength(1);
  });

  it('has the same parts with its translations apart', async () => {
    const text = '---\ntitle: {en: A, zh-CN: 甲}\n---\nnote "x" zh-CN "乙 \\"$1\\""\nrun 1s\nnote "y" zh-CN "丙"\n';
    const code = moduleOf(cutScenario({ file: 'a.txt', text }));
    expect(await run(withTranslationsApart(code))).toEqual(await run(code));
    expect(withTranslationsApart(code)).toMatch(/甲.*乙.*丙.*title/s);
  });

  it('fails with the place of a mistake in the front matter', () => {
    expect(() => moduleOf(cutScenario({ file: 'a.txt', text: '---\ntitle: [a\n---\n' }))).toThrow(/^a\.txt:\d+: /);
  });
});

describe('a compiled catalogue', () => {
  it('compiles only texts with more than plain placeholders', () => {
    const texts = {
      plain: "a server's",
      quoted: "'{'en'}'",
      placed: 'step {step}',
      chosen: '{n, plural, one {{a}} other {# b}}',
    };
    expect(JSON.parse(compiled(JSON.stringify(texts)))).toEqual({
      plain: "a server's",
      quoted: ['{en}'],
      placed: 'step {step}',
      chosen: [['n', 'plural', { one: '{a}', other: ['#', ' b'] }]],
    });
  });

  it('keeps each text with its key and its section when they are joined', async () => {
    const catalogue = { menu: { cut: 'Cut', 1: 'First' }, share: { cut: 'Cut {name}' } };
    const { later } = await import(`data:text/javascript,${encodeURIComponent(joined('later', catalogue))}`);
    expect(later).toEqual(catalogue);
  });

  it('fails if a text is not valid ICU MessageFormat', () => {
    expect(() => compiled('{"a": "{open"}')).toThrow();
  });
});

it('the worker loses plain citations, and no other code', () => {
  const others = "{ resource: 'row', source: 'section ' + number }, { source: sender }";
  expect(withoutCitations(`{ source: 'BHG 7.4' }, ${others}`)).toBe(`{ source: '' }, ${others}`);
});

it('the worker keeps the ids of the rules, and loses their sources', () =>
  expect(withoutSources("  'a-b': 'BHG 7.4',\n  votes:\n    'GL',\n  ...safety,")).toBe(
    "  'a-b': '',\n  votes: '',\n  ...safety,",
  ));

it('keeps each text of a catalogue in its place', () => {
  const texts = ['plain', '', 'a | b', [['count', 'plural', {}]], 'last'];
  expect(new Function(`return ${listOf(texts)}`)()).toEqual(texts);
});
