import { expect, it } from 'vitest';
import { vectorOf } from '../kernel/vector';
import { lengthOf, secondAt } from '../story/reading';
import { keyScenes } from './key-scenes';
import { quickPace } from './quick-pace';

/** One message flies from 0 to `arrival`, and the second sentence begins at `next`. A usual latency is 1000. */
function secondsOf({ arrival, next, toRead }) {
  const keys = keyScenes(
    [0, next].map((at, step) => ({ at, step, claim: { kind: 'any', says: {} } })),
    {},
  );
  const flights = vectorOf([{ sentAt: 0, at: arrival, tokens: [{}] }]);
  const telling = { flights, beats: vectorOf([0, arrival, next]), pulses: vectorOf([]) };
  const scale = quickPace({ telling, keys, end: next, usual: 1000 }, () => toRead);
  return [arrival, next].map((at) => Number(secondAt(scale, at).toFixed(2)));
}

it.each([
  ['a long sentence waits where nothing flies', { arrival: 1000, next: 1100, toRead: 5 }, [0.9, 5]],
  ['a short sentence still stays a while', { arrival: 1000, next: 1100, toRead: 1 }, [0.9, 2.2]],
  ['a slow message keeps its sentence longer', { arrival: 4000, next: 4000, toRead: 1 }, [3.6, 3.6]],
  ['a message slows down only if the sky is never empty', { arrival: 1000, next: 1000, toRead: 3 }, [3, 3]],
  ['a message that is held up does not set the clock', { arrival: 1e6, next: 1e6, toRead: 1 }, [2.2, 2.2]],
])('%s', (_, run, expected) => expect(secondsOf(run)).toEqual(expected));

it('gives the last sentence a length, even if the run ends right after it', () => {
  const keys = keyScenes([{ at: 0, step: 0, claim: { kind: 'any', says: {} } }], {});
  const telling = { flights: vectorOf([]), beats: vectorOf([0]), pulses: vectorOf([]) };
  expect(lengthOf(quickPace({ telling, keys, end: 1, usual: 1000 }, () => 5))).toBeCloseTo(0.9);
});

it.each([
  [{}, 0.45],
  [{ changed: true }, 0.9],
  [{ tokens: [{ label: 'other' }] }, 0.9],
])('a retry flies faster, unless it has news: %j', (more, expected) => {
  const keys = keyScenes([{ at: 0, step: 0, claim: { kind: 'any', says: {} } }], {});
  const flights = vectorOf([
    { sentAt: 0, at: 1000, tokens: [{}] },
    { sentAt: 50_000, at: 51_000, tokens: [{}], ...more },
  ]);
  const telling = { flights, beats: vectorOf([1000, 50_000]), pulses: vectorOf([]) };
  const scale = quickPace({ telling, keys, end: 51_000, usual: 1000 }, () => 1);
  expect(lengthOf(scale) - secondAt(scale, 50_000)).toBeCloseTo(expected);
});
