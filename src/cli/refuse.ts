import type { LanguageTag } from '../engine/i18n/languages';
import { createTranslator, type Translate } from '../engine/i18n/translator';
import type { Facts, ProtocolTypes } from '../engine/kernel/protocol';
import type { Diagnostic } from '../engine/scenario/problem';
import type { Script } from '../engine/scenario/script';
import { problemText } from '../engine/scenario/transcript';
import type { Answer } from './contract';

/** Rejects the input. `id` is a text of the catalogue `cli` that says why. */
export function refuse(language: LanguageTag, id: string, values: Facts = {}): Answer {
  const words = createTranslator(language);
  return { status: 2, output: [], errors: [words('cli.usage', { problem: words(id, values) })] };
}

export const refuseAt = (language: LanguageTag, problem: Diagnostic): Answer => ({
  status: 2,
  output: [],
  errors: [placed(problem, createTranslator(language))],
});

export const placed = (problem: Diagnostic, words: Translate): string =>
  words('cli.at', {
    file: problem.file,
    line: problem.line,
    column: problem.column,
    problem: problemText(problem, words),
  });

/** The lines for standard error about a scenario that runs although it has mistakes. */
export const warningNotes = ({ warnings }: Script<ProtocolTypes>, words: Translate): readonly string[] =>
  warnings.map((warning) => placed(warning, words));

/** A wrong file can have a mistake in every line. Show only this many. */
const mostProblems = 12;

export function firstOf(problems: readonly Diagnostic[], words: Translate): readonly string[] {
  const shown = problems.slice(0, mostProblems).map((problem) => placed(problem, words));
  const left = problems.length - shown.length;
  return left === 0 ? shown : [...shown, words('cli.moreProblems', { count: left })];
}
