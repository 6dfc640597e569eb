import { describe, expect, it } from 'vitest';
import { processId } from '../../../../engine/kernel/ids';
import { at, toArray } from '../../../../engine/kernel/vector';
import { readSetup } from '../../explain/dialect/setup-reader';
import type { Transaction } from '../messages';
import { zookeeper } from '../protocol';
import type { ServerContext, ZooKeeperConfig } from '../state';
import { know, persist, type Turn, turnOf } from '../turn';
import { noZxid, shortZxid, type Zxid, zxidOf } from '../zxid';
import { nodes } from './data-tree';
import {
  append,
  applyNext,
  committedLogLength,
  emptyStable,
  fastForward,
  lastZxidOf,
  load,
  receiveSnapshot,
  reload,
  shipment,
  snapshotNow,
  takeBack,
  truncate,
} from './database';
import { entriesOf } from './log-files';

const txnAt = (zxid: Zxid): Transaction => ({
  zxid,
  time: 0,
  body: { type: 'create', path: `/t${shortZxid(zxid)}`, data: '', parentCversion: 1 },
  origin: null,
});

/** A server that has just started with an empty disk. */
function newServer(config: Partial<ZooKeeperConfig> = {}): ServerContext {
  const setup = readSetup({});
  if (!setup.ok) throw new Error('a scenario that says nothing has a setup');
  const [state] = zookeeper.boot({
    ...{ self: processId(1), kind: 'participant', rulesOff: [], stable: emptyStable },
    config: { ...setup.value.config, ...config },
  });
  return state.context;
}

/** A server that has logged transactions of epoch 1 with these counters, and applied the first few. */
function logged(counters: readonly number[], applied: number, config?: Partial<ZooKeeperConfig>): Turn {
  const turn = turnOf(newServer(config));
  for (const counter of counters) append(turn, txnAt(zxidOf(1, counter)));
  for (let i = 0; i < applied; i++) applyNext(turn);
  return turn;
}

const logOf = ({ context }: Turn) => toArray(context.stable.history).map(({ zxid }) => shortZxid(zxid));
const filesOf = ({ context: { stable } }: Turn) =>
  stable.files.map((file) => Array.from(entriesOf(stable, [file]), ({ zxid }) => shortZxid(zxid)).join(' '));
const treeOf = ({ context }: Turn) =>
  Array.from(nodes(context.tree), ({ path }) => path).filter((path) => path.startsWith('/t'));

describe('a log', () => {
  it('is applied in order, one transaction at a time', () => {
    const turn = logged([1, 2, 3], 2);
    expect([turn.context.applied, shortZxid(turn.context.lastProcessed)]).toEqual([2, '1.2']);
    expect(treeOf(turn)).toEqual(['/t1.1', '/t1.2']);
    fastForward(turn);
    expect(treeOf(turn)).toEqual(['/t1.1', '/t1.2', '/t1.3']);
    expect(applyNext(turn)).toBeUndefined();
  });

  it('starts a new file after a start, a truncation or a snapshot', () => {
    const turn = logged([1, 2, 3], 3);
    expect(filesOf(turn)).toEqual(['1.1 1.2 1.3']);
    persist(turn);
    reload(turn);
    append(turn, txnAt(zxidOf(1, 4)));
    append(turn, txnAt(zxidOf(1, 5)));
    expect(filesOf(turn)).toEqual(['1.1 1.2 1.3', '1.4 1.5']);
    truncate(turn, zxidOf(1, 2));
    expect(filesOf(turn)).toEqual(['1.1 1.2']);
    append(turn, txnAt(zxidOf(2, 1)));
    expect(filesOf(turn)).toEqual(['1.1 1.2', '2.1']);
  });

  it('keeps one more committed proposal in memory than configured, but never fewer than the floor', () => {
    const turn = logged([1, 2, 3, 4, 5, 6], 6, { commitLogCount: 2, commitLogFloor: 1 });
    expect(turn.context.committedFrom).toBe(3);
    expect(committedLogLength({ ...turn.context.config, commitLogCount: 2, commitLogFloor: 500 })).toBe(501);
    expect(logged([1, 2], 2).context.committedFrom).toBe(0);
  });
});

describe('a disk', () => {
  it('loads with its snapshot and its whole log, committed or not', () => {
    const turn = logged([1, 2, 3], 2);
    const stable = { ...turn.context.stable, snapshot: snapshotNow(turn.context) };
    const database = load(stable, turn.context.config);
    expect([database.applied, shortZxid(database.lastProcessed), database.committedFrom]).toEqual([3, '1.3', 2]);
    expect(lastZxidOf(stable)).toBe(zxidOf(1, 3));
  });

  it('uses the zxid of the snapshot if that is newer than the log', () => {
    const snapshot = { ...emptyStable.snapshot, zxid: zxidOf(2, 0) };
    expect(lastZxidOf({ ...emptyStable, snapshot })).toBe(zxidOf(2, 0));
    expect(lastZxidOf(emptyStable)).toBe(noZxid);
  });
});

describe('a truncation', () => {
  it('removes everything after the zxid from the log and the tree', () => {
    const turn = logged([1, 2, 3, 4], 4);
    expect(truncate(turn, zxidOf(1, 2))).toBe(true);
    expect([logOf(turn), treeOf(turn)]).toEqual([
      ['1.1', '1.2'],
      ['/t1.1', '/t1.2'],
    ]);
    expect([turn.context.applied, shortZxid(turn.context.lastProcessed)]).toEqual([2, '1.2']);
  });

  it('keeps the contents of a newer snapshot, even after a restart', () => {
    const turn = logged([1, 2, 3, 4], 3);
    persist(turn, { snapshot: snapshotNow(turn.context) });
    expect(truncate(turn, zxidOf(1, 2))).toBe(true);
    know(turn, { lastProcessed: zxidOf(1, 2) });
    persist(turn, { snapshot: snapshotNow(turn.context) });
    append(turn, txnAt(zxidOf(2, 1)));
    persist(turn);
    reload(turn);
    expect(treeOf(turn)).toEqual(['/t1.1', '/t1.2', '/t1.3', '/t2.1']);
    expect(filesOf(turn)).toEqual(['1.1 1.2', '2.1']);
  });

  it('keeps the next transaction if the log does not have the zxid', () => {
    const turn = logged([1, 2, 4, 5], 3);
    expect(truncate(turn, zxidOf(1, 3))).toBe(true);
    expect(logOf(turn)).toEqual(['1.1', '1.2', '1.4']);
  });

  it('keeps the first transaction of the log files if they start after the zxid', () => {
    const turn = logged([1, 2], 2);
    receiveSnapshot(turn, shipment(turn.context));
    for (const counter of [3, 4]) append(turn, txnAt(zxidOf(1, counter)));
    expect(truncate(turn, zxidOf(1, 1))).toBe(true);
    expect([logOf(turn), filesOf(turn)]).toEqual([['1.1', '1.2', '1.3'], ['1.3']]);
  });

  it('fails if the log ends before the zxid', () => {
    const turn = logged([1, 2], 2);
    expect(truncate(turn, zxidOf(1, 3))).toBe(false);
    expect(truncate(turnOf(newServer()), zxidOf(1, 1))).toBe(false);
    expect(logOf(turn)).toEqual(['1.1', '1.2']);
  });

  it('lets the leader resend transactions that the snapshot contains', () => {
    const turn = logged([1, 2, 3], 3);
    know(turn, { committed: 3 });
    persist(turn, { snapshot: snapshotNow(turn.context) });
    truncate(turn, zxidOf(1, 2));
    takeBack(turn, zxidOf(1, 3));
    append(turn, txnAt(zxidOf(1, 3)));
    expect([logOf(turn), filesOf(turn)]).toEqual([
      ['1.1', '1.2', '1.3'],
      ['1.1 1.2', '1.3'],
    ]);
    expect(turn.context).toMatchObject({ applied: 2, committed: 2 });
  });
});

describe('a snapshot from the leader', () => {
  it('replaces the memory at once, but the disk only with the next snapshot', () => {
    const leader = logged([1, 2, 3, 4], 3);
    const learner = logged([1], 1);
    persist(learner);
    const asked = learner.context.asked;
    receiveSnapshot(learner, shipment(leader.context));
    // The snapshot does not contain open proposals.
    expect([logOf(learner), treeOf(learner)]).toEqual([
      ['1.1', '1.2', '1.3'],
      ['/t1.1', '/t1.2', '/t1.3'],
    ]);
    expect(learner.context.asked).toBe(asked);
    reload(learner);
    expect([logOf(learner), treeOf(learner)]).toEqual([['1.1'], ['/t1.1']]);
    expect(at(learner.context.stable.history, 0)?.zxid).toBe(zxidOf(1, 1));
  });
});
