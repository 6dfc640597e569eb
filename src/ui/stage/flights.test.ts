import { expect, it } from 'vitest';
import { evenClock, runClock } from './flight-clock';
import { type Flight, moveLessThan, placeOf, withTails } from './flights';

it('keeps the marks of a message inside the page', () => {
  const flight: Flight = {
    ...{
      id: 0 as Flight['id'],
      type: 'REQUEST',
      sentAt: 0,
      at: 10,
      progress: (now) => now / 10,
      sunkAt: 10,
      tokens: [],
      course: [0, 1],
      stopsAt: 1,
    },
    ...{ way: { length: 400, at: (share) => ({ x: 400 * share, y: 0 }), shareAt: () => 0 }, between: [50, 350] },
  };
  expect([0, 5, 10].map((now) => placeOf(flight, now).x)).toEqual([50, 200, 350]);
});

it('does not skip a frame in which a message moves, although the clock of the run almost stands still', () => {
  const trip = { id: 0, sentAt: 0, at: 10_000 };
  const clocks = [runClock, evenClock({ instants: [0, 1, 10_000], seconds: [0, 1, 2] })];
  const skips = clocks.map((clock) => moveLessThan(1, [{ progress: clock(trip), way: { length: 400 } }], 0, 0.1));
  expect(skips).toEqual([true, false]);
});

it('gives a stream of small messages one tail for each way, and a small vote none', () => {
  const ways = [{}, {}, {}];
  const stream = Array.from({ length: 60 }, (_, id) => ({ id, way: ways[id % 3], tokens: [] }));
  const tails = withTails({
    large: [],
    heartbeats: [],
    crowd: [...stream, { id: 60, way: {}, tokens: [{ detail: {} }] }],
  });
  expect(tails.map(({ id }) => id).sort()).toEqual([0, 1, 2]);
});
