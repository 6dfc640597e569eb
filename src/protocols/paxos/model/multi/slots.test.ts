import { expect, it } from 'vitest';
import { diceOf } from '../../../../engine/kernel/dice';
import { noSlots, type Vote, votesFrom, withVote } from './slots';

it('finds the first open slot as a search from the beginning does', () => {
  const dice = diceOf(1, 'slots');
  for (let run = 0; run < 50; run++) {
    let slots = noSlots;
    const plain: (Vote | null)[] = [];
    for (let i = 0; i < 100; i++) {
      // A value that is known to be chosen stays.
      const slot = dice.number(slots.open, slots.open + 4);
      const vote = { ballot: i + 1, value: `v${i}`, chosen: dice.isLucky(0.6) };
      slots = withVote(slots, slot, vote);
      while (plain.length < slot) plain.push(null);
      plain[slot - 1] = vote;
      const open = plain.findIndex((each) => each?.chosen !== true);
      expect(slots.open).toBe((open === -1 ? plain.length : open) + 1);
    }
    expect(votesFrom(slots, 1)).toEqual(plain);
  }
});

it('shares a long log with the version before', () => {
  let slots = noSlots;
  for (let slot = 1; slot <= 1000; slot++) slots = withVote(slots, slot, { ballot: 1, value: 'x', chosen: true });
  expect(withVote(slots, 1001, { ballot: 1, value: 'y', chosen: false }).votes.root).toBe(slots.votes.root);
});
