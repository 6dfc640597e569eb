import type { Act } from '../../../../engine/kernel/act';
import { instant, type ProcessId } from '../../../../engine/kernel/ids';
import { advanceTo, intervene } from '../../../../engine/kernel/run';
import { at, slice, type Vector } from '../../../../engine/kernel/vector';
import type { World } from '../../../../engine/kernel/world';
import { contextOf, leaderOf, logOf, placeOf, type Server } from '../../explain/ensemble';
import { isSame } from '../../model/memory';
import type { Transaction } from '../../model/messages';
import { isQuorum } from '../../model/quorum-verifier';
import type { ZooKeeper, ZooKeeperConfig } from '../../model/state';
import type { ZooKeeperTrace } from './chaos';

/** Repairs all faults and starts all servers. */
export function mend(trace: ZooKeeperTrace): ZooKeeperTrace {
  let mended = trace;
  for (const act of repairs(trace.head.world)) {
    const result = intervene(mended, act);
    if (!result.ok) throw new Error(`${act.type} is possible, but ${result.refusal}`);
    mended = result.trace;
  }
  return mended;
}

function repairs({ processes, links }: World<ZooKeeper>): readonly Act<ZooKeeper>[] {
  const acts: Act<ZooKeeper>[] = [{ type: 'heal', who: [] }];
  for (const { id, status, skew, disk } of processes) {
    if (status === 'paused') acts.push({ type: 'resume', process: id });
    if (status === 'down' || status === 'dead') acts.push({ type: 'start', process: id });
    if (skew !== 1) acts.push({ type: 'skew', process: id, factor: 1 });
    if (disk.slowness !== 1) acts.push({ type: 'slowDisk', process: id, factor: 1 });
  }
  links.forEach((row, i) => {
    row.forEach(({ slowness, loss }, j) => {
      const [from, to] = [processes[i]?.id as ProcessId, processes[j]?.id as ProcessId];
      if (i >= j) return;
      if (slowness !== 1) acts.push({ type: 'slowLink', from, to, factor: 1 });
      if (loss !== 0) acts.push({ type: 'loss', from, to, share: 0 });
    });
  });
  return acts;
}

/** The time limit of a recovery in virtual time. It is longer than the longest wait in an election. */
export const patience = 150_000_000;
const lookEvery = 200_000;

/** Runs until all servers serve with equal histories. Null if that takes too long. */
export function settle(trace: ZooKeeperTrace): ZooKeeperTrace | null {
  const end = trace.head.world.now + patience;
  let longest = trace;
  for (let now = trace.head.world.now; now < end;) {
    const { world } = longest.head;
    if (worksAsOne(world, trace.setup.config, leaderOf(world))) return longest;
    now = instant(now + lookEvery);
    longest = advanceTo(longest, now);
  }
  return null;
}

/**
 * Whether one server leads, all others follow or observe it, and all logs are equal, on disk, committed and applied.
 * Ignore a server that has promised a larger epoch. It refuses this leader, and finds no other while a quorum follows
 * this one (Learner.registerWithLeader, "less than accepted epoch").
 */
export function worksAsOne(
  { processes }: World<ZooKeeper>,
  config: ZooKeeperConfig,
  leader: ProcessId | null,
): boolean {
  const lead = processes.find(({ id }) => id === leader);
  const role = contextOf(lead)?.role;
  if (lead === undefined || role?.type !== 'leader') return false;
  const others = processes.filter(({ status, disk }) => status !== 'up' || disk.stable.acceptedEpoch <= role.epoch);
  const isIn = (server: Server): boolean => {
    const context = contextOf(server);
    if (server.status !== 'up' || context === null || server.disk.writing !== null) return false;
    const follows = context.role?.type === 'leader' ? server.id === leader : context.role?.leader === leader;
    const isDone = context.committed === context.stable.history.length && areEqual(logOf(server), logOf(lead));
    return placeOf(server)?.phase === 'broadcast' && follows && isDone;
  };
  return (
    isQuorum(
      config,
      others.map(({ id }) => id),
    ) && others.every(isIn)
  );
}

const areEqual = (a: Vector<Transaction>, b: Vector<Transaction>): boolean =>
  a === b || (a.length === b.length && [...slice(a)].every((txn, i) => isSame(txn, at(b, i))));
