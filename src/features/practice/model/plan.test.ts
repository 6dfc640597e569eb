import { describe, expect, it } from 'vitest';
import { planOf } from './plan';
import { day, noProgress, withShown } from './progress';

const today = 20_000;
const calendar = { today, dayOf: (at) => Math.floor(at / day) };
const noon = (days) => (today + days + 0.5) * day;
const answer = (question, days, more) => ({
  question,
  seed: 1,
  at: noon(days),
  isRight: true,
  said: 4,
  points: 4,
  ...more,
});
const wrong = { isRight: false, said: 0 };
const ranked = 'axbcyd';
const topic = (part, ids) => [...ids].map((id) => ({ id, part, rank: ranked.indexOf(id) + 1 || null }));
const subjects = [...topic('paxos', 'abcd'), ...topic('raft', 'xyz')];
const planFor = (days, more, all = subjects) =>
  planOf({
    subjects: all,
    calendar,
    progress: { ...noProgress, interviewAt: days === null ? null : (today + days) * day, ...more },
  });
const shown = ({ day, fresh, reviews }) => `${day - today} ${fresh.join('')}/${reviews.join('')}`;
const planned = (...given) => [planFor(...given).open, ...planFor(...given).laterDays()].map(shown);
const all = { leftOut: [], isAll: true };

describe('the plan for an interview', () => {
  it('follows the ranks, and reviews the frequent questions on the last day', () =>
    expect(planned(3)).toEqual(['0 axb/', '1 cyd/', '2 /abcdxy']));

  it('mixes the topics of what has no rank, after the frequent ones', () =>
    expect(planned(0, { scope: all }, [...topic('paxos', 'efghd'), ...topic('raft', 'vwx')])).toEqual(['0 xdevfgwh/']));

  it('has only the chosen topics, and no empty day', () =>
    expect(planned(9, { scope: { leftOut: ['paxos'], isAll: false }, attempts: [answer('a', -1, wrong)] })).toEqual([
      '0 x/',
      '1 y/',
      '3 /x',
      '4 /y',
      '8 /xy',
    ]));

  it('has everything today on the day itself, and no new question afterwards', () =>
    expect([planned(0), planned(-1)]).toEqual([['0 axbcyd/'], ['0 /']]));

  it('reviews a rare question on the last day only if the user cannot explain it, or it would be due at the interview', () => {
    const dueIn = (days, more) =>
      planFor(days, { attempts: [answer('z', -9), answer('z', -6), answer('z', 0, more)] }).dueDays.get('z') - today;
    const usual = dueIn(null);
    expect([dueIn(3), dueIn(usual), dueIn(3, { said: 0, points: undefined })]).toEqual([usual, usual - 1, 2]);
  });

  it('looks only a year ahead', () =>
    expect([...planFor(90_000).laterDays()].at(-1).day - today).toBeLessThanOrEqual(366));
});

describe('a question', () => {
  const waitAfter = (...attempts) => planFor(null, { attempts }).dueDays.get('a') - calendar.dayOf(attempts.at(-1).at);

  it('waits longer after each success, and less long without an explanation', () => {
    const once = waitAfter(answer('a', -3));
    expect(waitAfter(answer('a', -3), answer('a', 0))).toBeGreaterThan(2 * once);
    expect(waitAfter(answer('a', 0, { said: 0, points: undefined }))).toBeLessThan(once);
  });

  it('returns on the day after a miss, even if its repeat was right', () =>
    expect([waitAfter(answer('a', 0, wrong), answer('a', 0.1)), waitAfter(answer('a', 0, { said: 2 }))]).toEqual([
      1, 1,
    ]));

  it('is not asked sooner for an interview that is over', () => {
    const attempts = [answer('a', -9), answer('a', -6)];
    expect(planFor(-1, { attempts }).dueDays).toEqual(planFor(null, { attempts }).dueDays);
  });

  it('that was shown returns on the next day, and showing it again completes it', () => {
    const once = withShown(noProgress, 'a', noon(-1));
    const { today: list, open } = planFor(null, withShown(once, 'a', noon(0)));
    expect([planFor(null, once).open, list, open].map(shown)).toEqual(['0 /a', '0 /a', '0 /']);
  });

  it('comes first if it has been due the longest', () =>
    expect(planned(null, { attempts: [answer('c', -5, wrong), answer('b', -4), answer('a', -3, wrong)] })[0]).toBe(
      '0 /cab',
    ));
});
