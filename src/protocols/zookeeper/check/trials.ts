import type { Asked, Model, Plan } from '../../../engine/contract/model';
import type { Act } from '../../../engine/kernel/act';
import { processId } from '../../../engine/kernel/ids';
import { actorOf, eventName } from '../../../engine/kernel/run';
import type { Trace } from '../../../engine/kernel/trace';
import { last } from '../../../engine/kernel/vector';
import { isRunning, processOf } from '../../../engine/kernel/world';
import { isolate } from '../../shared/goals';
import type { ZooKeeper, ZooKeeperRequest } from '../model/state';
import { lastCounter } from '../model/zxid';

export const anywhere =
  (...requests: readonly ZooKeeperRequest[]) =>
  (): readonly Asked<ZooKeeper>[] =>
    requests.map((request) => ({ to: null, request }));
export const create = (path: string): ZooKeeperRequest => ({ type: 'create', path, data: 'x' });

const crash = (sid: number): Act<ZooKeeper> => ({ type: 'crash', process: processId(sid) });
const start = (sid: number): Act<ZooKeeper> => ({ type: 'start', process: processId(sid) });
const writeAt = (sid: number): Act<ZooKeeper> => ({ type: 'request', process: processId(sid), request: create('/b') });
const receives =
  (sid: number, packet: string) =>
  ({ steps }: Trace<ZooKeeper>): boolean => {
    const step = last(steps);
    return step?.occurrence.type === 'event' && actorOf(step) === sid && eventName(step.occurrence.event) === packet;
  };
const looks =
  (sid: number) =>
  ({ head }: Trace<ZooKeeper>): boolean => {
    const server = processOf(head.world, processId(sid));
    return isRunning(server) && 'looking' in server.state.value;
  };

const write = anywhere(create('/a'));
/** The logs of S1, S2 and S3. */
const logs = (...all: readonly string[]) => ({
  disks: Object.fromEntries(all.map((log, i) => [`S${i + 1}`, { log }])),
});
/** S3 has proposed 1.2, but only its own disk has that. */
const ahead = logs('1.1', '1.1', '1.1 1.2');
/** The others serve while this server is down. */
const without = (sid: number) => ({ opening: [crash(sid)], isSettled: true });
/** Messages come in one fixed order, and only the faults branch. */
const inOrder = { detours: 0 };
const returns = { crashes: 1, restarts: 1, ...inOrder };

/** S1 waits in vain for the rest of its synchronization, and joins again. The search begins after that. */
const brokenOff = (packet: string): Plan<ZooKeeper> => ({
  opening: [receives(1, packet), isolate(1), receives(1, 'readTimeout'), { type: 'heal', who: [] }],
  isSettled: true,
  requests: write,
  bounds: returns,
});

/** S2 leads S1 into the next epoch, but crashes before its own disk has that epoch. */
const nextEpoch = ['settled', crash(3), start(1), receives(2, 'ACKEPOCH'), crash(2)] as const;
/** TRUNC cannot empty a log, so with empty logs the search would find that bug too. */
const missedWrite = {
  fields: logs('1.1', '1.1', '1.1'),
  opening: [crash(1), 'settled', writeAt(3)] as const,
  bounds: { ...returns, restarts: 2 },
};
/** No client was told about a write that a disk has from the start. */
const lostAfter = (then: Plan<ZooKeeper>['opening'] = []) => ({
  'lost-write': { ...missedWrite, opening: [...missedWrite.opening, ...then] },
});

export const trials: Model<ZooKeeper>['trials'] = {
  'most-recent-leads': {
    ...without(3),
    fields: logs('1.1 1.2', '1.1 1.2', '1.1'),
    bounds: { crashes: 1, restarts: 1 },
  },
  'epoch-promise': { bounds: { cuts: 1 } },
  // S2 crashes while it writes its promise.
  'accepted-epoch-on-disk': {
    reaches: { 'two-leaders-one-epoch': {} },
    opening: [crash(1), receives(2, 'LEADERINFO'), crash(2)],
    bounds: { ...returns, restarts: 2 },
  },
  'new-leader-quorum': { fields: ahead, bounds: { cuts: 1 } },
  'sync-on-disk-first': {
    reaches: lostAfter(['settled', crash(3), start(1), receives(2, 'ACK'), crash(1), crash(2)]),
    fields: ahead,
    bounds: { cuts: 1 },
  },
  'current-epoch-last': {
    reaches: lostAfter(nextEpoch),
    fields: logs('1.1', '1.1 1.2', '1.1 1.2'),
    opening: [crash(1), ...nextEpoch],
    bounds: { ...returns, restarts: 2 },
  },
  'truncate-divergent': { ...without(1), fields: logs('1.1 1.2', '1.1', '1.1'), bounds: { restarts: 1 } },
  // The write can also get lost while S3 lives, but that election is hard to follow.
  'log-before-ack': {
    ...missedWrite,
    opening: [...missedWrite.opening, receives(3, 'ACK'), crash(3)],
    hasSlowDisks: true,
    reaches: { 'lost-write': {} },
  },
  'majority-commits': { isSettled: true, requests: write, bounds: { cuts: 1 } },
  'commit-before-apply': {
    opening: ['settled', writeAt(3), receives(1, 'PROPOSAL'), isolate(3)],
    requests: write,
    bounds: returns,
  },
  'vote-last-logged': { ...without(1), requests: write, bounds: returns },
  'open-proposals-wait': { ...without(1), requests: write, bounds: { restarts: 1 } },
  'new-leader-ack-first': { fields: ahead },
  'committed-log-complete': { ...without(1), fields: ahead, requests: write, bounds: returns },
  'forget-unsaved-snap': { ...brokenOff('SNAP'), fields: logs('', '1.1', '1.1') },
  // Only the old rule for truncation sends committed transactions after TRUNC.
  'forget-unsaved-trunc': {
    ...brokenOff('COMMIT'),
    fields: { ...logs('1.1 1.2', '1.1 2.1', '1.1 2.1'), config: { syncRule: '3.4' } },
  },
  // S2 learns that its leader is gone while its disk still writes the proposal.
  'disk-before-vote': {
    fields: logs('1.1', '1.1', '1.1'),
    opening: [crash(1), 'settled', writeAt(3), receives(2, 'PROPOSAL'), crash(3), looks(2)],
    hasSlowDisks: true,
    requests: write,
    bounds: returns,
  },
  // The first write takes the last counter. Without it, the old vote of S3 would beat S2's, and end each of its final waits.
  'resign-before-rollover': {
    fields: { config: { initialCounter: lastCounter - 1 } },
    opening: [crash(1), 'settled', writeAt(3)],
    isSettled: true,
    requests: write,
    bounds: { losses: 1, restarts: 1, ...inOrder },
  },
};
