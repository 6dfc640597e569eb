import type { LanguageTag } from '../engine/i18n/languages';
import { createTranslator } from '../engine/i18n/translator';
import { succeed } from '../engine/questions/mistake';
import { readQuestion } from '../engine/questions/question';
import type { Speech } from '../features/practice/model/exercise';
import { drawExercises, fitsOnPaper, sheetMarkdown, standingAlone } from '../features/practice/model/sheet';
import type { Request } from './arguments';
import type { Answer } from './contract';
import { loadEntries } from './load-entries';
import { showProgress } from './progress';
import { largestScenario, readFile } from './read-source';
import { refuse, refuseAt } from './refuse';
import { readStudyFile, setupsOf, shippedQuestions } from './study-files';

export const speechIn = (language: LanguageTag): Speech => ({ language, words: createTranslator(language) });

/** Prints a question sheet: from the shipped questions, or from a question file of the user. */
export async function ask({
  file,
  topic,
  count,
  seed,
  format,
  language,
}: Extract<Request, { readonly type: 'ask' }>): Promise<Answer> {
  const source = file === null ? null : await readFile(file, largestScenario);
  if (source?.ok === false) return refuse(language, source.id, source.values);
  const own = source === null ? succeed(null) : readStudyFile(source.source, readQuestion);
  if (!own.ok) return refuseAt(language, own.problem);
  const questions = own.value
    ? [own.value]
    : shippedQuestions().filter((question) => fitsOnPaper(question) && (topic === null || question.topic === topic));
  if (questions.length === 0) return refuse(language, 'cli.noQuestions');
  showProgress('cli.progress.questions');
  const entries = await loadEntries(questions.flatMap(setupsOf), [language]);
  const drawn = drawExercises({ entries, questions }, count, seed);
  if (!drawn.ok) return refuseAt(language, drawn.problem);
  // The page leaves out a figure that fails, so this is where its author learns why. A replay may miss its `until`.
  for (const { figure, view } of own.value ? drawn.value : []) {
    const made = typeof figure === 'function' && view === undefined ? figure() : null;
    if (made?.ok === false) return refuseAt(language, made.problem);
  }
  const speech = speechIn(language);
  const items = (): string =>
    `${JSON.stringify(
      drawn.value.map((exercise) => standingAlone(exercise, speech)),
      null,
      2,
    )}\n`;
  return { status: 0, output: [format === 'json' ? items() : sheetMarkdown(drawn.value, seed, speech)], errors: [] };
}
