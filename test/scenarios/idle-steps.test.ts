import { expect, it, vi } from 'vitest';
import { toArray } from '../../src/engine/kernel/vector';
import { tell } from '../../src/engine/story/telling';
import { randomMoves } from './random-play';

/** Each call plays again, because the telling of a run is cached. */
function told(front, seed, change) {
  const { trace, entry } = [...randomMoves(front, seed, 4)].at(-1);
  const claims = vi.fn(entry.story.claims);
  const { lanes, ...lists } = tell(trace, { ...entry.story, claims, ...change });
  return {
    telling: [...Object.values(lists), ...lanes.map(({ spans }) => spans)].map((list) => toArray(list)),
    claims,
  };
}

it.each([
  ['servers: 7', 1],
  ['servers: 9', 2],
  ['servers: 11', 3],
  ['servers: 6\nobservers: 2', 4],
])('skipping the idle votes of an election changes nothing in its story: %s', (front, seed) => {
  const [quick, whole] = [told(front, seed), told(front, seed, { isIdle: undefined })];
  expect(quick.telling).toEqual(whole.telling);
  expect(quick.claims.mock.calls.length).toBeLessThan(whole.claims.mock.calls.length);
});
