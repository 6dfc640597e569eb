import { eventName, extend } from '../../../../engine/kernel/run';
import { last, toArray } from '../../../../engine/kernel/vector';
import { append, isSnapshotDue, truncate } from '../../model/data/database';
import type { Packet } from '../../model/messages';
import { turnOf } from '../../model/turn';
import { shortZxid, type Zxid, zxidOf } from '../../model/zxid';
import { ask, create, ensembleOf, kill, openSession, type Run, settle, start, startTogether } from './ensemble';
import { boot, configOf, contextOf, stableOf } from './machine-driver';
import { hasZnode, leaderOf } from './observation';
import { outside, type Row, withClients } from './report';
import { vector } from './vectors';

/** The disk of server 0 with this log. */
const diskWith = (log: string) => stableOf({ servers: [0, 1, 2], disks: { 0: { log } } }, 0);

/** Truncates the log of a server and appends another transaction. Null if the truncation fails. */
function truncated(log: string, to: Zxid, next: Zxid): readonly string[] | null {
  const server = boot({ sid: 0, config: configOf({ servers: [0, 1, 2] }), stable: diskWith(log) });
  const turn = turnOf(contextOf(server));
  if (!truncate(turn, to)) return null;
  append(turn, { zxid: next, time: 0, body: { type: 'createSession' }, origin: null });
  return toArray(turn.context.stable.history).map(({ zxid }) => shortZxid(zxid));
}

const usual = { voters: [0, 1, 2], observers: [], tickTime: 500, initLimit: 10, syncLimit: 5 } as const;

/**
 * Server 0 misses a transaction, and leader 2 synchronizes it. Both crash when the ACK of NEWLEADER arrives. Server 1
 * does not know that epoch, so server 0 must lead.
 */
function noLoss(): unknown {
  const begun = create(openSession(settle(startTogether(ensembleOf(usual, { seed: 1 }))), 2), 2, '/test_0');
  const behind = settle(kill(create(settle(kill(begun, 0)), 2, '/test_1'), 1));
  const acknowledged = until(start(behind, 0), 2, 'ACK');
  const led = settle(start(settle(kill(acknowledged, 0, 2)), 0, 1));
  const leader = leaderOf(led);
  const run = settle(start(settle(create(led, leader ?? 0, '/test_3')), 2));
  const names = ['/test_0', '/test_1', '/test_3'];
  return { leader, missing: [0, 1, 2].flatMap((sid) => names.filter((name) => !hasZnode(run, sid, name))) };
}

/** Runs until a server receives a packet of this type. */
function until(run: Run, sid: number, type: Packet['type']): Run {
  for (let next = extend(run); next !== null; next = extend(next)) {
    const { occurrence } = last(next.steps) ?? {};
    if (occurrence?.type === 'event' && occurrence.process === sid && eventName(occurrence.event) === type) return next;
  }
  throw new Error(`${sid} gets ${type}`);
}

/**
 * A client creates ten znodes, or fewer if its connection breaks. Checks that all confirmed ones exist, and that the
 * next create works.
 */
function rollsOver(): unknown {
  let run = settle(startTogether(ensembleOf(usual, { seed: 1, initialCounter: 0xfffffffc })));
  let count = 0;
  for (; count < 10; count++) {
    const [asked, answer] = ask(run, 0, { type: 'create', path: `/foo${count}`, data: '' });
    run = asked;
    if (answer?.error !== null) break;
  }
  const after = settle(run);
  const exists = (index: number): boolean => hasZnode(after, 0, `/foo${index}`);
  const counted = Array.from({ length: count }, (_, i) => i);
  return { counted: count > 0 && counted.every(exists), next: exists(count) };
}

export const historyVectors: readonly Row[] = [
  vector('D13', 'epochs that no file tells are those of the last transaction', [3, 3], () => [
    diskWith('3.3').acceptedEpoch,
    diskWith('3.3').currentEpoch,
  ]),
  vector('D20', 'a follower dies after it has acknowledged NEWLEADER', { leader: 0, missing: [] }, noLoss),
  vector(
    'D22',
    'the counter runs over while a client writes through a follower',
    { counted: true, next: false },
    rollsOver,
  ),
  outside('D25', 'servers are removed and added', withClients('reconfiguration')),
  outside('D26', 'who may reconfigure', withClients('reconfiguration')),
  vector('K01', 'a log is cut and goes on', ['0.1', '0.200'], () =>
    truncated('0.1..0.100', zxidOf(0, 1), zxidOf(0, 200)),
  ),
  vector('K02', 'there is no log to cut', null, () => truncated('', zxidOf(0, 1), zxidOf(0, 200))),
  vector('K10', 'a snapshot is due after half of snapCount and a drawn number of transactions', [false, true], () =>
    [70_000, 70_001].map((count) => isSnapshotDue(count, 100_000, 20_000)),
  ),
];
