import { examine } from '../../src/engine/exam/examine';
import { loadSandbox } from '../../src/engine/exam/sandbox';
import { packages } from '../../src/protocols/packages';
import data from '../../test/rules/testdata/versions.json' with { type: 'json' };
import { atMost, detail, type Figure } from '../figures';
import { median } from '../statistics';
import { stopwatch } from '../stopwatch';
import type { Bench } from './context';

/** How long the exam of a written rule takes, over the wrong and right functions of the tests. */
export async function ruleFigures(bench: Bench): Promise<readonly Figure[]> {
  bench.say('written rules');
  const sandbox = await loadSandbox();
  const entries = (await Promise.all(packages.map(({ load }) => load()))).flatMap((each) => each.entries);
  const exams = (await Promise.all(packages.map((each) => each.parts.exams?.()))).flatMap((each) => each?.exams ?? []);
  const verdicts = data.versions.map(({ rule, source }) => {
    const exam = exams.find(({ rules }) => rules.some(({ name }) => name === rule));
    const entry = entries.find(({ protocol }) => protocol === exam?.model.protocol);
    if (exam === undefined || entry === undefined) throw new Error(`no exam has the rule ${rule}`);
    const code = { rule, source };
    const lap = stopwatch();
    const { foundBy } = examine({ entry, exam, code, run: sandbox(code) });
    return { ms: lap().ownMs, isFinding: foundBy !== null };
  });
  const findings = verdicts.filter(({ isFinding }) => isFinding).map(({ ms }) => ms);
  const figure = (name: string, value: number, most: number, count: number): Figure => ({
    group: 'The exam of a written rule',
    name,
    value,
    unit: 'ms',
    goal: atMost(most),
    details: [detail('functions', count)],
  });
  return [
    figure('a finding, median', median(findings), 500, findings.length),
    figure('the slowest verdict', Math.max(...verdicts.map(({ ms }) => ms)), 10_000, verdicts.length),
  ];
}
