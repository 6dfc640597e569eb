import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { perform } from '../../../engine/scenario/play';
import { scriptOf } from '../../shared/test/script';
import { serviceEntry } from '../entries';
import { clientExpectations } from '../explain/dialect/expectations';
import { requestVerbs } from '../explain/dialect/request-words';
import { clientDefaults, numbersFor } from '../explain/dialect/setup-reader';
import { builtIn } from '../model/recipes/built-in';
import { parametersOf } from '../model/recipes/program';
import { functionNames } from '../model/recipes/values';
import { fourLetterWords } from '../model/server/four-letter-words';
import { defaultFeatures, serviceMilestones } from '../model/state';

const file = (path: string): string => readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');
const [words, recipes] = [
  file('../../../docs/reference/zookeeper-service.md'),
  file('../../../docs/reference/zookeeper-recipes.md'),
];
const missingIn = (page: string, texts: readonly string[]) => texts.filter((text) => !page.includes(text));

describe.each([
  { name: 'zookeeper-service.md', page: words },
  { name: 'zookeeper-recipes.md', page: recipes },
])('$name', ({ page }) => {
  const examples = Array.from(page.matchAll(/^```scenario\n([\s\S]*?)^```$/gm), ([, text = '']) => text);

  it.each(examples)('has a working example %#', (text) => {
    const { refused, unreached, failedExpectations, brokenInvariants } = perform(scriptOf(text, [serviceEntry]));
    const failed = failedExpectations.map(({ command, outcome }) => [command.text, outcome]);
    expect({ refused, unreached, failed, brokenInvariants }).toEqual({
      ...{ refused: null, unreached: null, failed: [], brokenInvariants: [] },
    });
  });
});

it('zookeeper-service.md describes every request and expectation', () => {
  const rows = [...requestVerbs, ...clientExpectations].map(({ form }) => `| \`${form.replaceAll('|', '\\|')}\` |`);
  expect(missingIn(words, rows)).toEqual([]);
});

it('zookeeper-service.md names every option, milestone and four-letter word', () => {
  const config = Object.keys({ ...numbersFor(0), ...defaultFeatures }).map((key) => `config.${key}`);
  const names = [...config, ...Object.keys(clientDefaults), ...serviceMilestones, ...fourLetterWords];
  const quoted = names.map((name) => `\`${name}\``);
  expect(missingIn(words, quoted)).toEqual([]);
});

it('zookeeper-recipes.md describes every function', () => {
  const rows = functionNames.map((name) => `| \`${name} `);
  expect(missingIn(recipes, rows)).toEqual([]);
});

it.each(Object.entries(builtIn))(
  'zookeeper-recipes.md lists %s with its values and a run that uses it',
  (name, text) => {
    const takes = parametersOf(text).map((parameter) => parameter.join('='));
    const row = recipes.split('\n').find((line) => line.startsWith(`| \`${name}\` | \`${takes.join(' ')}\` |`));
    const [, run] = /`([\w-]+)` \|$/.exec(row ?? '') ?? [];
    expect(file(`scenarios/${run}.txt`)).toContain(` recipe ${name}`);
  },
);
