import type { ProtocolEntry } from '../engine/contract/entry';
import { type Exam, type RuleTexts, sourceOf, type WritableRule } from '../engine/contract/exam';
import { examine } from '../engine/exam/examine';
import { missedSentence } from '../engine/exam/missed-sentence';
import type { Verdict } from '../engine/exam/verdict';
import { createTranslator, type Translate } from '../engine/i18n/translator';
import { assert } from '../engine/kernel/assert';
import { type Failure, failureSentence } from '../engine/kernel/code';
import { frontMatterText } from '../engine/runs/front-matter-text';
import { packages } from '../protocols/packages';
import type { Request } from './arguments';
import type { Answer } from './contract';
import { loadEntries } from './load-entries';
import { showProgress } from './progress';
import { largestScenario, readFile } from './read-source';
import { refuse } from './refuse';
import { sandbox } from './sandbox';

type RuleRequest = Extract<Request, { readonly type: 'rule' }>;

interface Listed {
  readonly exam: Exam;
  readonly rule: WritableRule;
  readonly texts: RuleTexts;
}

/** With these, the file has no function to examine. */
const wrongFile: readonly Failure['kind'][] = ['tooLong', 'syntax', 'typeScript', 'noFunction'];

/** Lists the rules, prints one, or examines the user's version of it. The status is 1 if that does harm. */
export async function rule(request: RuleRequest): Promise<Answer> {
  const { name, file, format, language } = request;
  const all = await listed(language);
  if (name === null) return done(format === 'json' ? asJson(all.map(factsOf)) : all.map(rowOf).join(''));
  const chosen = all.find((each) => each.rule.name === name);
  if (chosen === undefined)
    return refuse(language, 'cli.rule.unknown', { found: name, rules: all.map((each) => each.rule.name).join(', ') });
  if (file !== null) return examineFile(chosen, file, request);
  return done(format === 'json' ? asJson(factsOf(chosen)) : commented(chosen));
}

async function listed(language: string): Promise<readonly Listed[]> {
  const exams = (await Promise.all(packages.map((each) => each.parts.exams?.()))).flatMap((each) => each?.exams ?? []);
  return exams.flatMap((exam) =>
    exam.rules.map((rule) => {
      const texts = exam.texts[language]?.[rule.name];
      assert(texts !== undefined, 'a rule has texts in each language');
      return { exam, rule, texts };
    }),
  );
}

const rowOf = ({ exam, rule, texts }: Listed): string =>
  `${rule.name.padEnd(17)}${exam.model.protocol.id.padEnd(20)}${texts.question}\n`;

const factsOf = ({ exam, rule, texts }: Listed): object => ({
  rule: rule.name,
  protocol: exam.model.protocol.id,
  question: texts.question,
  source: sourceOf(rule),
});

function commented({ rule, texts }: Listed): string {
  const inputs = Object.entries(rule.inputs).map(([name, type]) => `  ${name}: ${type} - ${texts.inputs[name]}`);
  const lines = [texts.question, ...inputs, `  return ${rule.returns} - ${texts.returns}`];
  return `${lines.map((line) => `// ${line}\n`).join('')}${sourceOf(rule)}`;
}

async function examineFile({ exam, rule }: Listed, file: string, { format, language }: RuleRequest): Promise<Answer> {
  const t = createTranslator(language);
  const read = await readFile(file, largestScenario);
  if (!read.ok) return refuse(language, read.id, read.values);
  const code = { rule: rule.name, source: read.source.text.replace(/\r\n?/g, '\n') };
  showProgress('own-rule.starting');
  const run = sandbox(code);
  const defined = run(null);
  if ('failure' in defined && wrongFile.includes(defined.failure.kind)) {
    const { line = 1, column = 1, ...failure } = defined.failure;
    return {
      status: 2,
      output: [],
      errors: [t('cli.at', { file, line, column, problem: t(failureSentence(failure)) })],
    };
  }
  const { protocol } = exam.model;
  const entry = (await loadEntries([{ protocol: protocol.id }], [language])).find((each) => each.protocol === protocol);
  assert(entry !== undefined, 'the protocol of an exam has an entry');
  const verdict = examine({ entry, exam, code, run }, (progress) =>
    showProgress('own-rule.progress', { ...progress, number: progress.done + 1 }),
  );
  const report = reportOf(verdict, t);
  const status = report.scenario === null ? 0 : 1;
  if (format === 'json') return { status, output: [asJson(report)], errors: [] };
  const lines = linesOf(verdict, entry, t);
  // Standard output has only the scenario of a finding, so that `ensemble run -` can read it.
  return report.scenario === null
    ? done(`${lines.join('\n')}\n`)
    : { status, output: [report.scenario], errors: lines };
}

/** The fields of `--format json`. */
function reportOf({ rule, verdict, what, foundBy, call, scenario, cases, stopped }: Verdict, t: Translate) {
  const title = t('cli.rule.title', { rule });
  return {
    rule,
    verdict,
    what: verdict === 'invalid' && call?.failure ? t(failureSentence(call.failure)) : what,
    foundBy,
    call: call && { input: call.input, yours: call.yours, shipped: call.shipped },
    scenario: scenario && `${frontMatterText({ title, ...scenario.fields })}${scenario.lines.join('\n')}\n`,
    cases,
    stopped,
  };
}

function linesOf(result: Verdict, entry: ProtocolEntry, t: Translate): readonly string[] {
  const report = reportOf(result, t);
  const { verdict, foundBy, call, cases, stopped } = report;
  const failure = verdict === 'different' && result.call?.failure;
  const what = verdict === 'unsafe' ? t(`${entry.portrait.catalogue}.invariant.${report.what}.name`) : report.what;
  return [
    t(`cli.rule.${verdict}`, { what: verdict === 'stuck' ? t(missedSentence(result, entry)) : what, cases }),
    ...(failure ? [t(failureSentence(failure))] : []),
    ...Object.entries(call ?? {}).map(
      ([part, value]) => `  ${t(`cli.rule.${part}`, { value: JSON.stringify(value) })}`,
    ),
    ...(stopped.length > 0 ? [t('cli.rule.stopped', { searches: stopped.join(', ') })] : []),
    foundBy === null ? t('cli.rule.noProof') : t('cli.rule.foundBy', { test: foundBy }),
  ];
}

const asJson = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;
const done = (text: string): Answer => ({ status: 0, output: [text], errors: [] });
