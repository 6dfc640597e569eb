import { expect, it } from 'vitest';
import { at } from '../../../../../engine/kernel/vector';
import { momentsOf } from '../../../test/inside/moments-of';
import { watchRows } from './watch-rows';

const rowsOf = (client: string, commands: string) =>
  momentsOf(`servers: 3\nclients: {A: {${client}}, B: {}}\nznodes: {/a: ""}`, `A get -w /a\nrun 50ms\n${commands}`).map(
    ({ trace, step, world, before }) => watchRows({ world, before: before ?? world, step: at(trace.steps, step) }),
  );

const changesIn = (rows: ReturnType<typeof rowsOf>) =>
  rows
    .flat()
    .flatMap(({ server, client, onServer, inClient }) => [
      ...onServer.flatMap(({ change }) => (change ? `${server.name} ${change}` : [])),
      ...(inClient?.entries ?? []).flatMap(({ change }) => (change ? `${client.name} ${change}` : [])),
    ]);

it('follows a watch from the server to the watcher', () => {
  const rows = rowsOf('servers: [S1]', 'B set /a 1\nrun settled');
  expect(changesIn(rows)).toEqual(['S1 set', 'A set', 'S1 fired', 'A usedUp']);
  expect(rows.flat().flatMap(({ inClient }) => inClient?.running ?? [])).toEqual([
    { type: 'NodeDataChanged', path: '/a' },
  ]);
});

it('leaves a watch with the client when its server dies', () => {
  const rows = rowsOf('servers: [S1, S2], shuffle: false', 'crash S1\nrun settled');
  expect(changesIn(rows)).toEqual(['S1 set', 'A set', 'S1 dropped', 'S2 set']);
});
