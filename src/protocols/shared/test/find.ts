import { expect, it } from 'vitest';
import { entries } from '../../../cli/entries';
import type { Explainer } from '../../../engine/contract/describe';
import { createTranslator } from '../../../engine/i18n/translator';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { perform } from '../../../engine/scenario/play';
import { saidUntil } from '../../../engine/story/said';
import { tell } from '../../../engine/story/telling';
import { linkTo, type Result } from '../../../features/search/model/findable';
import { ask, shippedIndex } from '../../../features/search/model/shipped-fixture';
import { questionsAbout, searchQuestions } from '../../../features/search/ui/run-questions';
import type { Language } from '../../../state/player/contract';
import { scriptOf } from './script';

/** What a user types, the run that answers it, and the name of the current protocol if it matters. */
type Question = readonly [query: string, id: string, protocol?: string];

/** The ids of the results that are not weak. */
export const answersTo = (query: string, protocol?: string): readonly string[] =>
  ask(query, protocol).flatMap(({ id, isWeak }) => (isWeak ? [] : id));

/**
 * Checks that each query lists its run as an answer, or has an answer from the lesson of that run among the first three results.
 * `exceptions` has the queries that do not, each with one of the three results that they get instead.
 */
export function describeSearch(
  questions: readonly Question[],
  exceptions: Readonly<Record<string, string>> = {},
): void {
  it('the search leads each query to its run or to its lesson', () => {
    const { findables } = shippedIndex('en');
    const lessonOf = ({ kind, id }: Pick<Result, 'kind' | 'id'>) =>
      findables.find((each) => each.kind === kind && each.id === id)?.lesson;
    const missed = questions.flatMap(([query, id, protocol]) => {
      const [results, lesson] = [ask(query, protocol), lessonOf({ kind: 'run', id })];
      const isRight = (result: Result, place: number) =>
        result.id === id || (place < 3 && typeof lesson === 'string' && lessonOf(result) === lesson);
      if (results.some((result, place) => !result.isWeak && isRight(result, place))) return [];
      const instead = results.slice(0, 3).map(linkTo);
      return [[query, instead.find((link) => link === exceptions[query]) ?? instead]];
    });
    expect(Object.fromEntries(missed)).toEqual(exceptions);
  }, 60_000);
}

/** What a user types after a command, and the text that the page offers first about the current run. Null if it offers none. */
type RunQuestion = readonly [language: Language, query: string, command: string, first: string | null];

/** Checks that the search of the page answers questions about the current run. */
export function describeRunQuestions<P extends ProtocolTypes>(
  questions: readonly RunQuestion[],
  setup: string,
  explainer: Explainer<P>,
): void {
  it.each(questions)(
    'finds a question about the current run (%s): "%s" after "%s"',
    (language, query, command, first) => {
      const script = scriptOf(`${setup}\n${command}\nrun 5ms`, entries);
      const { trace } = perform(script);
      const { world } = trace.head;
      const t = createTranslator(language);
      const asked = questionsAbout(explainer as never, trace as never, world as never);
      const [found] = searchQuestions([...asked, ...saidUntil(world.now, tell(trace, script.entry.story))], t)(query);
      expect(found === undefined ? null : t(found.asked.id, found.asked.values)).toBe(first);
    },
  );
}
