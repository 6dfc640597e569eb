import { describe, expect, it } from 'vitest';
import { planOf } from './plan';
import { day, noProgress } from './progress';

const today = 20_000 * day;
const right = (question, at) => ({ question, seed: 1, at, isRight: true, said: 0 });
const planned = (days, attempts = [], offset = 0) =>
  planOf({ ...noProgress, interviewAt: today + days * day, attempts }, [...'abcde'], {
    today: today - offset,
    offset,
  }).map(({ questions }) => questions.join(''));

describe('the plan for an interview', () => {
  it('spreads every question over the days before it, in every time zone', () => {
    for (const hours of [-11, 0, 8, 14]) expect(planned(3, [], hours * 3_600_000)).toEqual(['ab', 'cd', 'e']);
  });

  it('has no empty day', () => expect(planned(30)).toEqual([...'abcde']));

  it('has everything today on the day itself, and nothing afterwards', () =>
    expect([planned(0), planned(-1)]).toEqual([['abcde'], []]));

  it('leaves out what the user knew before today', () =>
    expect(planned(2, [right('a', today - 1), right('b', today + 1)])).toEqual(['bc', 'de']));
});
