import { expect, it } from 'vitest';
import { columnsIn, placeAmongNames } from './columns';

const servers = (count) => Array.from({ length: count }, (_, id) => ({ name: `S${id + 1}`, processes: [id] }));

it('puts the lanes in the order of their cards', () => {
  const { lanes } = columnsIn(1000, servers(3), new Map([0.15, 0.85, 0.45].entries()));
  expect(lanes.map(({ name, x }) => `${name} ${x}`)).toEqual(['S1 150', 'S3 450', 'S2 850']);
});

it('keeps the other lanes under their cards if the first card begins left of the view', () => {
  const { lanes } = columnsIn(1000, servers(3), new Map([-0.01, 0.4, 0.8].entries()));
  expect(lanes.map(({ x }) => x)).toEqual([17, 400, 800]);
});

it('fits ten lanes into a phone, and lets 25 scroll', () => {
  const cards = (count) => new Map(servers(count).map((_, id) => [id, (id + 0.5) / count]));
  expect([10, 25].map((count) => columnsIn(350, servers(count), cards(count)).width)).toEqual([340, 850]);
});

it('finds a place among the names only where it covers none', () => {
  const columns = columnsIn(1010, servers(5), null);
  expect([80, 120, 170].map((width) => placeAmongNames(columns, width))).toEqual([0, 140, null]);
});
