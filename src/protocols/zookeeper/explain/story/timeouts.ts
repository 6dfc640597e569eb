import type { Awaited, Timeouts } from '../../../../engine/contract/timeouts';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Running } from '../../../../engine/kernel/world';
import { lacksLeader } from '../../../shared/faults/timeouts';
import { quorumSize } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import type { ClaimKind } from './kinds';
import { receipts } from './receipts';

/** A timer that only starts again, because its server waits for its own disk, gives none of these reasons. */
const departures: readonly string[] = ['leader-lost', 'learner-silent', 'quorum-lost'];

const roundKinds: readonly ClaimKind[] = [
  'silent',
  'disconnects',
  'cutOff',
  'stepsDown',
  'votes',
  'best',
  'outdated',
  'enough',
  'counted',
  'unled',
  'awaitsDisk',
  'misled',
  'elected',
  'promised',
  'joins',
  'sync.equal',
  'sync.hasAll',
  'sync.missing',
  'sync.again',
  'sync.snapshot',
  'sync.empty',
];

export const timeouts: Timeouts<ZooKeeper> = {
  // The leader also gives up at a tick, but that timer does not span the wait. And it knows when its own disk is the cause.
  isTimeout: (timer, { effects }) =>
    timer !== 'tick' &&
    effects.some(
      (effect) => effect.type === 'because' && departures.includes(effect.rule) && effect.facts.reason !== 'ownDisk',
    ),
  awaitedBy,
  roundKinds,
  lacks: (past) =>
    lacksLeader(past, { isServed: receipts.availability?.(past.head.world) === 'writable', milestone: 'serving' }),
};

function awaitedBy(self: Running<ZooKeeper>, timer: string): Awaited<ZooKeeper> | null {
  const { role, config } = self.state.context;
  function packetOf(from: readonly ProcessId[], need: number, isSynced: boolean): Awaited<ZooKeeper> {
    const setting = isSynced ? 'syncLimit' : 'initLimit';
    const isPacket = ({ type }: ZooKeeper['message']): boolean => type !== 'NOTIFICATION';
    const ticks = { count: config[setting], ms: config.tickTime };
    return { what: 'answer', setting, ticks, from, need, asks: isPacket, awaits: isPacket, needsDisk: true };
  }
  if (role === null) return null;
  if (role.type === 'learner') return timer === 'readTimeout' ? packetOf([role.leader], 1, role.accepted) : null;
  const handler = Object.values(role.learners).find((each) => each?.timeout === timer);
  if (handler !== undefined) return packetOf([handler.sid], 1, handler.stage === 'upToDate');
  if (timer !== 'quorumWait' || config.groups !== null) return null;
  const quorum = quorumSize(config);
  const ofDiscovery = role.epochIsFixed ? role.epochAcks : role.registered;
  const have = new Set([self.id, ...(role.epochAcks.length >= quorum ? role.newLeaderAcks : ofDiscovery)]);
  const missing = config.voters.filter((id) => !have.has(id));
  return packetOf(missing, quorum - have.size, false);
}
