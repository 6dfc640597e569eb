import { expect } from 'vitest';
import { diskSearchPlan } from '../../src/engine/checker/disk-search';
import { foundText } from '../../src/engine/findings/found-text';
import { planned } from '../../src/engine/findings/plan';
import { linesOf, replayIn } from '../../src/engine/findings/row-words';
import { languages } from '../../src/engine/i18n/languages';
import { createTranslator } from '../../src/engine/i18n/translator';
import { perform } from '../../src/engine/scenario/play';
import { scriptOf } from '../../src/protocols/shared/test/script';
import { ask, explore, type Subject, subject } from './fixture';

/** To be quick, the search takes only the first request. Give it only the faults that it needs. */
export function expectSecondSearchFinds(mutant: Subject, bounds, what: string): void {
  const { id, entry, model } = mutant;
  const whole = ask(mutant, diskSearchPlan(model, { bounds }));
  const question = { ...whole, requests: whole.requests.slice(0, 1) };
  const finding = explore(model, question, { states: 50_000 });
  expect(finding).toMatchObject({ type: 'found', what, run: expect.anything() });

  const text = foundText(entry, finding.run, what, null);
  expect(text).toMatch(new RegExp(`^slow disk .*^expect invariant ${what} broken`, 'ms'));
  const { refused, unreached, failedExpectations } = perform(scriptOf(text, [entry]));
  expect([refused, unreached, failedExpectations]).toEqual([null, null, []]);
  // The same acts are harmless if the process waits.
  expect(perform(scriptOf(text, [subject(id).entry])).trace.violations.length).toBe(0);

  const plan = { ...planned(mutant, { protocol: id, own: null, goal: null, rule: null }), question };
  for (const t of languages.map((language) => createTranslator(language))) {
    const rows = linesOf(plan, replayIn(plan, finding), t);
    expect(rows.map(({ says }) => says)).toContainEqual({
      id: 'check.act.slowDisk',
      values: { name: expect.any(String), isSlow: true },
    });
    expect(rows.at(-1).kind).toBe('alarm');
    expect(rows.filter(({ says }) => t(says) === says.id || /[{}]/.test(t(says)))).toEqual([]);
  }
}
