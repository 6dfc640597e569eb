import { expect, it } from 'vitest';
import { followingTop, playingTop } from './follow';

const sight = (bottom, row, top = 0) => ({
  rows: { top, bottom },
  current: { top: row, bottom: row + 26 },
  height: 200,
});

it('fills from its first row, and then shows the newest', () => {
  expect([sight(150, 124), sight(650, 624, 500), sight(1000, 900)].map(followingTop)).toEqual([0, 500, 800]);
});

it('goes back to the current step only while the run is paused', () => {
  expect(followingTop(sight(1000, 750))).toBe(750);
  expect(playingTop(sight(1000, 750), 800)).toBe(800);
});

it('stays when a floating row goes, but never runs empty', () => {
  expect(playingTop(sight(974, 900), 800)).toBe(800);
  expect(playingTop(sight(700, 674), 800)).toBe(552);
});
