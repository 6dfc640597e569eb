import { sourceOf } from '../../src/engine/contract/exam';
import { loadSandbox } from '../../src/engine/exam/sandbox';
import { frontMatterText } from '../../src/engine/runs/front-matter-text';
import { perform } from '../../src/engine/scenario/play';
import { readScript } from '../../src/engine/scenario/read-script';
import { packages } from '../../src/protocols/packages';

export const sandbox = await loadSandbox();

export const entries = (await Promise.all(packages.map(({ load }) => load()))).flatMap((each) => each.entries);
export const owners = await Promise.all(
  packages
    .filter(({ parts }) => parts.exams)
    .map(async ({ name, home, parts }) => ({ name, home, ...(await parts.exams()) })),
);
const exams = owners.flatMap((each) => each.exams);
export const rules = exams.flatMap((exam) => exam.rules);
export const ruleOf = (name: string) => rules.find((rule) => rule.name === name);
export const written = (name: string, ...body: string[]): string => sourceOf(ruleOf(name), body);

export function candidateOf(rule: string, source = sourceOf(ruleOf(rule))) {
  const exam = exams.find((each) => each.rules.includes(ruleOf(rule)));
  const entry = entries.find(({ protocol }) => protocol === exam.model.protocol);
  return { entry, exam, code: { rule, source }, run: sandbox({ rule, source }) };
}

export const textOf = (fields, lines = []): string => `${frontMatterText(fields)}${lines.join('\n')}\n`;
export const read = (fields, lines = []) => readScript({ file: 'rule.txt', text: textOf(fields, lines) }, entries);

export function played(fields, lines) {
  const result = read(fields, lines);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return perform(result.script);
}
