import { describe, expect, it } from 'vitest';
import { nextRound } from './next-round';
import { changeIn, outlookOf } from './outlook';
import { planOf } from './plan';
import { day, noProgress, withShown } from './progress';
import { itemFor } from './round';

const noon = (days) => Date.UTC(2027, 0, 4 + days, 12);
const interviewIn = (days) => Date.UTC(2027, 0, 4 + days);
/** The course has them in the order of the alphabet, and interviewers ask the last ones most. Only x and y are rare. */
const frequent = 'lkjihgfedcba';
const subjects = [...'abcdefghijklxy'].map((id) => ({
  id,
  source: { first: frequent.indexOf(id) + 1 || null },
  part: id < 'g' ? 'paxos' : 'raft',
  rank: frequent.indexOf(id) + 1 || null,
  isFrequent: frequent.includes(id),
}));
const answers = (ids, days, isRight = true) =>
  [...ids].map((question) => ({ question, seed: 1, at: noon(days) - 1000, isRight, said: 4, points: 4 }));
const roundOf = (ids, days) => ({
  assignment: null,
  items: [...ids].map((id) => ({ ...itemFor(`${id}/1`), result: { at: noon(days) - 1000, isRight: true } })),
  position: ids.length,
});
const dayOf = (at) => Math.floor(at / day);
function learnerOn(days, progress) {
  const inputs = { subjects, progress: { ...noProgress, ...progress }, calendar: { today: dayOf(noon(days)), dayOf } };
  return { ...inputs, list: 'first', plan: planOf(inputs) };
}
const home = (...given) => [outlookOf(learnerOn(...given)), nextRound(learnerOn(...given)).questions.join('')];

describe('with an interview in three days', () => {
  const planned = (days, attempts) => home(days, { interviewAt: interviewIn(3), attempts });
  const today = (fresh, repeated) => ({ kind: 'today', fresh, repeated });
  const firstDay = answers('ghijkl', 0);

  it('the first day has half of the questions, and asks the five most frequent in the order of the course', () =>
    expect(planned(0, [])).toEqual([today(6, 0), 'hijkl']));

  it('a missed or shown question is done for today', () => {
    const progress = { interviewAt: interviewIn(3), attempts: [...answers('l', 0), ...answers('k', 0, false)] };
    expect(home(0, withShown(progress, 'j', noon(0)))[0]).toEqual(today(3, 0));
  });

  it('the last round of a day has only what is left', () =>
    expect(planned(0, answers('hijkl', 0))).toEqual([today(1, 0), 'g']));

  it('a finished day says to come back tomorrow', () =>
    expect(planned(0, firstDay)[0]).toEqual({ kind: 'done', backOn: dayOf(noon(1)) }));

  it('the second day has the other half', () => expect(planned(1, firstDay)).toEqual([today(6, 0), 'bcdef']));

  it('the second day has everything after a missed first day', () => expect(planned(1, [])[0]).toEqual(today(12, 0)));

  it('the last day reviews what the user knows, and has what a missed day has left', () =>
    expect(planned(2, firstDay)[0]).toEqual(today(6, 6)));

  it('the day itself does not ask the user to come back', () =>
    expect(planned(3, answers(frequent, 3))[0]).toEqual({ kind: 'done', backOn: null }));

  it('the day after it has only what is due', () => expect(planned(4, firstDay)[0]).toEqual({ kind: 'due', count: 6 }));
});

describe('without a date', () => {
  it('a first visit invites, and no topic asks for one', () => {
    expect(home(0, {})).toEqual([{ kind: 'firstVisit' }, 'hijkl']);
    expect(home(0, { scope: { leftOut: ['paxos', 'raft'], isAll: false } })).toEqual([{ kind: 'noTopic' }, '']);
  });

  it('the chosen topics decide the round', () =>
    expect(home(0, { scope: { leftOut: ['raft'], isAll: false } })[1]).toBe('bcdef'));

  it('a rare question that is due comes with the frequent ones', () =>
    expect(home(1, { attempts: answers('x', 0, false) })).toEqual([{ kind: 'due', count: 1 }, 'ijklx']));

  it('misses wait for the next day, and then leave room for new questions', () => {
    const next = (days) => home(days, { attempts: answers('hijkl', 0, false) })[1];
    expect([next(0), next(1)]).toEqual(['cdefg', 'fghij']);
  });

  it('what is left to learn counts if nothing is due', () =>
    expect(home(0, { attempts: answers('kl', 0) })[0]).toEqual({ kind: 'toLearn', count: 10 }));

  it('the rare questions follow the frequent ones', () =>
    expect(nextRound(learnerOn(0, { attempts: answers(frequent, 0) }))).toEqual({
      questions: ['x', 'y'],
      isBeyond: true,
    }));

  it('there is no round once everything is learned, but a time to come back', () =>
    expect(home(0, { attempts: answers(`${frequent}xy`, 0) })).toEqual([{ kind: 'done', backOn: dayOf(noon(3)) }, '']));
});

it.each([
  ['explained', 1, [...answers('a', 0), ...answers('ab', 1), ...answers('c', 1, false)]],
  ['begun', 2, [...answers('a', 0), ...answers('abc', 1, false)]],
  ['forgotten', 1, [...answers('abc', 0), ...answers('ab', 1), ...answers('c', 1, false)]],
  ['repeated', 3, [...answers('abc', 0, false), ...answers('abc', 1, false)]],
])('a round reports its best news: %s', (kind, count, attempts) =>
  expect(changeIn(roundOf('abc', 1), { ...noProgress, attempts })).toEqual({ kind, count }),
);
