import { expect, it } from 'vitest';
import { textWidth } from '../../engine/text/text-width';
import { firstFitting } from './line-of-parts';

it('a word on a card becomes a little smaller before it disappears', () => {
  const piecesWithin = (share: number): number =>
    firstFitting(
      [[{ id: 'Follower', values: {} }]],
      null,
      share * textWidth('Follower', 16),
      { font: 16, mark: 0 },
      String,
    )?.pieces.length ?? 0;
  expect([0.85, 0.7].map(piecesWithin)).toEqual([1, 0]);
});
