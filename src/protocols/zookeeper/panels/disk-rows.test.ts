import { describe, expect, it } from 'vitest';
import type { Process } from '../../../engine/kernel/world';
import { contextOf } from '../explain/ensemble';
import { diskFiles } from '../model/data/log-files';
import type { ZooKeeper } from '../model/state';
import { create, firstWorld, kill, runOf, serverIn } from '../test/run-fixture';
import { diskColumns, diskRows } from './disk-rows';

const run = runOf({ servers: 5 }, 3000, create(5, '/a'), 100, create(5, '/b'), 100);

const columnsOf = (server: Process<ZooKeeper>) => diskColumns(server.disk, contextOf(server));
const placesOf = (server: Process<ZooKeeper>) => columnsOf(server).map(({ place }) => place);

describe('diskColumns and diskRows', () => {
  it('shows a write in progress, and what a crash would destroy', () => {
    const hasMore = (server: Process<ZooKeeper>): boolean =>
      (contextOf(server)?.stable.history.length ?? 0) > server.disk.stable.history.length;
    const server = serverIn(firstWorld(run, 1, hasMore), 1);
    expect(placesOf(server)).toEqual(['memory', 'writing', 'durable']);
    const rows = diskRows(columnsOf(server));
    const transactions = rows.find(({ key }) => key === 'transactions');
    expect(transactions?.cells.map(({ text, differs }) => [text, differs])).toEqual([
      ['1', true],
      ['1', true],
      ['0', false],
    ]);
    const lastZxid = rows.find(({ key }) => key === 'lastZxid')?.cells[0];
    expect([lastZxid?.text, lastZxid?.long, lastZxid?.differs]).toEqual(['1.1', '0x100000001', true]);
  });

  it('shows what the disk will write next', () => {
    const busy = runOf({ servers: 5 }, 3000, create(5, '/a'), 1, create(5, '/b'), 1);
    expect(placesOf(serverIn(busy.head.world, 5))).toEqual(['memory', 'next', 'writing', 'durable']);
  });

  it('shows no difference after the write, and only the disk of a server that is down', () => {
    const rows = diskRows(columnsOf(serverIn(run.head.world, 1)));
    expect(rows.flatMap(({ cells }) => cells).some(({ differs }) => differs)).toBe(false);
    const crashed = runOf({ servers: 5 }, 3000, kill(1));
    expect(placesOf(serverIn(crashed.head.world, 1))).toEqual(['durable']);
  });
});

describe('diskFiles', () => {
  it('lists the files and their transactions', () => {
    const files = diskFiles(serverIn(run.head.world, 1).disk.stable);
    expect(files.map(({ name, count }) => [name, count])).toEqual([
      ['snapshot.0', 0],
      ['log.100000001', 2],
    ]);
    expect(files[1]).toMatchObject({ from: 0x100000001, to: 0x100000002 });
  });

  it('counts the transactions in the snapshot', () => {
    const led = runOf({ servers: 5 }, 3000, create(5, '/a'), 100, kill(5), 4000);
    const { disk } = serverIn(led.head.world, 4);
    expect(diskFiles(disk.stable)[0]).toMatchObject({ name: 'snapshot.100000001', count: 1 });
  });
});
