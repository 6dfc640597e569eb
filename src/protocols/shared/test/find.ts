import { describe, expect, it } from 'vitest';
import { entries } from '../../../cli/entries';
import { createTranslator } from '../../../i18n/translator';
import type { Explainer } from '../../../kernel/describe';
import type { ProtocolTypes } from '../../../kernel/protocol';
import type { Language } from '../../../player/contract';
import { perform } from '../../../scenario/play';
import { saidUntil } from '../../../story/said';
import { tell } from '../../../story/telling';
import { questionsAbout, searchQuestions } from '../../../views/story/find/run-questions';
import { searchWith } from '../../../views/story/find/search-fixture';
import { scriptOf } from './script';

/** What a user types, the run that answers it, and the name of the current protocol if it matters. */
type Question = readonly [query: string, id: string, protocol?: string];

/** The search without overviews. All tests share it, because its index takes long to build. */
export const searchRuns = searchWith([]);

/** Checks that the search of the page puts the right run first and knows that it is an answer. */
export function describeSearch(questions: readonly Question[], ask = searchRuns): void {
  describe('the search of the page', () => {
    for (const [query, id, protocol] of questions)
      it(`finds for "${query}" ${protocol === undefined ? '' : `in a run of ${protocol} `}first ${id}`, () => {
        const { ids, isAnswer } = ask(query, protocol);
        expect([ids[0], isAnswer]).toEqual([id, true]);
      });
  });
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
