import { describe, expect, it } from 'vitest';
import { vectorOf } from '../../../engine/kernel/vector';
import type { Process, World } from '../../../engine/kernel/world';
import { contextOf } from '../explain/ensemble';
import type { ZooKeeper } from '../model/state';
import { zxidOf } from '../model/zxid';
import { transactionAt } from '../test/properties/ensembles';
import { create, firstWorld, goOn, kill, runOf, serverIn, startUp } from '../test/run-fixture';
import { logSource } from './log-source';

const run = runOf({ servers: 5 }, 3000, create(5, '/a'), 100, create(5, '/a'), 100);

const marks = (world: World<ZooKeeper>, sid: number) => {
  const source = logSource(serverIn(world, sid));
  return Array.from({ length: source.length }, (_, position) => {
    const cell = source.at(position);
    if (cell === null) throw new Error('an entry within the length exists');
    const { where, acked, committed, applied } = cell;
    return [
      where,
      ...(acked ? ['acked'] : []),
      ...(committed ? ['committed'] : []),
      ...(applied ? ['applied'] : []),
    ].join(' ');
  });
};
const hasLogged = (server: Process<ZooKeeper>): boolean => (contextOf(server)?.stable.history.length ?? 0) === 1;
const isDurable = (server: Process<ZooKeeper>): boolean => server.disk.stable.history.length === 1;
const hasApplied = (server: Process<ZooKeeper>): boolean => contextOf(server)?.applied === 1;

describe('logSource', () => {
  it('follows a proposal from memory to disk to commit', () => {
    expect(marks(firstWorld(run, 1, hasLogged), 1)).toEqual(['memory']);
    expect(marks(firstWorld(run, 1, isDurable), 1)).toEqual(['disk acked']);
    expect(marks(firstWorld(run, 1, hasApplied), 1)).toEqual(['disk acked committed applied']);
  });

  it('shows the zxid and the request of an entry, or its error', () => {
    const source = logSource(serverIn(run.head.world, 5));
    expect(source.at(0)).toMatchObject({ label: '1.1', long: '0x100000001', title: 'create /a "x"' });
    expect(source.at(1)).toMatchObject({ label: '1.2', title: 'error NODEEXISTS' });
    expect(source.at(2)).toBeNull();
  });

  it('shows an entry in memory if the disk has another one at its place', () => {
    const server = serverIn(run.head.world, 1);
    const { stable } = server.disk;
    const other = { ...stable, history: vectorOf([transactionAt(zxidOf(2, 1))]) };
    expect(logSource(server).at(0)?.where).toBe('disk');
    expect(logSource({ ...server, disk: { ...server.disk, stable: other } }).at(0)?.where).toBe('memory');
  });

  it('shows what a learner receives during synchronization, before it is in the log', () => {
    const back = goOn(run, kill(1), create(5, '/b'), 100, startUp(1), 1000);
    const isReceiving = (server: Process<ZooKeeper>): boolean => {
      const role = contextOf(server)?.role;
      return role?.type === 'learner' && role.unlogged.length > 0;
    };
    expect(marks(firstWorld(back, 1, isReceiving), 1).at(2)).toBe('memory');
  });

  it('shows the log on disk if the server is down', () => {
    const logged = firstWorld(run, 1, hasLogged);
    const before = runOf({ servers: 5 }, 3000, create(5, '/a'));
    expect(logSource(serverIn(logged, 1)).length).toBe(1);
    const crashed = runOf({ servers: 5 }, 3000, create(5, '/a'), kill(5), 10);
    expect(logSource(serverIn(crashed.head.world, 5)).length).toBe(0);
    expect(logSource(serverIn(before.head.world, 5)).length).toBe(1);
  });
});
