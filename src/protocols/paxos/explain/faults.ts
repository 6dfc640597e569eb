import type { ProcessId } from '../../../engine/kernel/ids';
import { type Process, processOf, type World } from '../../../engine/kernel/world';
import { leaderlessWait, minorityWait, replacedWait } from '../../shared/faults/leader-waits';
import { commonWait, isInReach, quorumWait, type Wait } from '../../shared/faults/wait';
import type { Faults } from '../../shared/faults/with-faults';
import type { PaxosCommit } from '../model/commit/state';
import type { FastPaxos } from '../model/fast/state';
import type { MultiPaxos } from '../model/multi/state';
import { needed } from '../model/quorums';
import type { Paxos } from '../model/state';
import { isInDoubt, isTrying } from './commit/group';
import { contextOf } from './group';
import { hopelessPhase, type Variant } from './in-vain';
import { leaderOf, contextOf as serverOf, stableOf, stateOf } from './multi/cluster';
import { basicTimeouts, commitTimeouts, fastTimeouts, multiTimeouts } from './timeouts';

const explains = ['inVain'];

export const basicFaults: Faults<Paxos> = {
  waitIn: (world) => acceptorWait(world, isProposing),
  timeouts: basicTimeouts,
  explains,
};
export const fastFaults: Faults<FastPaxos> = {
  waitIn: (world) => acceptorWait(world, isProposing),
  timeouts: fastTimeouts,
  explains,
};
export const multiFaults: Faults<MultiPaxos> = {
  waitIn: serverWait,
  timeouts: multiTimeouts,
  explains,
  keeps: ['lostClient'],
};
export const commitFaults: Faults<PaxosCommit> = {
  waitIn: (world) => acceptorWait(world, isTrying) ?? leaderWait(world),
  timeouts: commitTimeouts,
  explains,
  keeps: ['blocked', 'stillBlocked', 'readWaits'],
};

function isProposing(member: Process<Paxos> | Process<FastPaxos>): boolean {
  const context = contextOf(member);
  return context !== null && context.learned === null && context.proposer.wanted !== null;
}

/** The active proposers that reach too few acceptors. */
function acceptorWait<P extends Variant>(world: World<P>, isActive: (member: Process<P>) => boolean): Wait | null {
  const { quorums, acceptors } = world.setup.config;
  const need = Math.max(needed(quorums, acceptors, 'promise'), needed(quorums, acceptors, 'accept'));
  const stuck = world.processes.filter(
    (each) => each.status === 'up' && isActive(each) && hopelessPhase(world, each.id),
  );
  return commonWait(stuck.map(({ id }) => quorumWait(world, id, acceptors, quorums.type === 'grid' ? null : need)));
}

/** With a ballot for each value, nobody leads, so nobody is replaced. */
function serverWait(world: World<MultiPaxos>): Wait | null {
  const wait = acceptorWait(world, (server) => serverOf(server)?.lead != null);
  const leader = world.setup.config.prepares === 'once' ? leaderOf(world) : null;
  if (wait === null || leader === null) return wait;
  const newest = Math.max(...world.processes.map((server) => stableOf(server).promised));
  const old = wait.who.find((id) => {
    const server = processOf(world, id);
    return stateOf(server) === 'leading' && Number(serverOf(server)?.lead?.ballot) < newest;
  });
  if (!hopelessPhase(world, leader))
    return old === undefined ? minorityWait(world, wait, leader) : replacedWait(world, wait, old, leader);
  if (old === undefined) return wait;
  return world.processes.every(({ id }) => hopelessPhase(world, id)) ? leaderlessWait(world, wait, old) : null;
}

/** The participants in doubt that reach nobody who could finish the transaction. */
function leaderWait(world: World<PaxosCommit>): Wait | null {
  const { leaders } = world.setup.config;
  const isAlone = (id: ProcessId): boolean => !leaders.some((leader) => isInReach(world, id, leader));
  const who = world.processes.filter((each) => each.status === 'up' && isInDoubt(each) && isAlone(each.id));
  return { who: who.map(({ id }) => id), awaited: leaders, missing: null, wants: 'outcome' };
}
