import { expect, it } from 'vitest';
import { voteLine } from './vote-line';

const block = (text, type = 'remark') => ({ type, line: 1, phrases: [{ style: 'plain', text }] });
const vote = { kind: 'predict' };
const premise = block('A3 will die.');

it('a vote shows its premise until it is turned, and then the line of its answer, but never a note', () => {
  const answer = block('The higher ballot wins.');
  const text = { blocks: [block('A note.', 'paragraph'), premise], afterwards: [answer] };
  expect([false, true].map((isTurned) => voteLine(vote, text, isTurned))).toEqual([[premise], [answer]]);
});

it.each([
  ['the stop is no vote', { kind: 'watch' }, [premise]],
  ['the vote has no picture', { ...vote, hasNoRun: true }, [premise]],
  ['there are two', vote, [premise, premise]],
  ['they need three lines', vote, [block('票'.repeat(90))]],
])('remarks do not stand under the headline if %s', (_, stop, blocks) => {
  expect(voteLine(stop, { blocks, afterwards: [] }, false)).toEqual([]);
});
