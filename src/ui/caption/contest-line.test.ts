import { expect, it } from 'vitest';
import { toArray } from '../../engine/kernel/vector';
import { currentTrace, worldOf } from '../../engine/runs/selectors';
import { playerOf } from '../../state/player/player-fixture';
import { shownContest } from './contest-line';

it.each([
  ['a crash', 'crash S5', 'S4 S3 id'],
  ['a cut', 'partition S1 S2 S3 / S4 S5', 'S3 S2 id'],
  ['a missed write', 'crash S4\nS5 create /a\nrun settled\ncrash S5\nstart S4', 'S3 S4 zxid'],
])('after %s, the contest stands until the election ends', (_, commands, expected) => {
  const state = playerOf(`---\nservers: 5\n---\nrun settled\n${commands}\nrun 30s\n`).getState();
  const { story } = state.entry;
  const trace = currentTrace(state);
  const moments = toArray(trace.steps).map(({ index }) => {
    const world = worldOf(trace, index);
    const contest = shownContest(story, world, undefined);
    const reason = contest?.rows
      .find(({ decides }) => decides)
      ?.name.id.split('.')
      .at(-1);
    const hasMajority = story.tallies(world).some(({ of, enough }) => enough && of.id.endsWith('tally.votes'));
    return { hasMajority, shown: contest && `${contest.winner} ${contest.loser} ${reason}` };
  });
  const counted = moments.filter(({ hasMajority }) => hasMajority).map(({ shown }) => shown);
  expect(counted).not.toContain(null);
  expect([moments[0]?.shown, counted.at(-1), moments.at(-1)?.shown]).toEqual([null, expected, null]);
});
