import { toArray } from '../../../../../engine/kernel/vector';
import { commandOf } from '../../../explain/story/logs';
import { shortened } from '../../../model/data/txn-text';
import type { Transaction } from '../../../model/messages';
import type { ServerContext } from '../../../model/state';
import { shortZxid } from '../../../model/zxid';

/** The class of a processor, without `RequestProcessor` or `Processor`. */
export type Processor =
  | ('Leader' | 'Follower' | 'Observer' | 'ReadOnly')
  | ('Prep' | 'Proposal' | 'Commit' | 'ToBeApplied' | 'Final' | 'Sync' | 'Ack' | 'SendAck');

export type Mode = 'leader' | 'follower' | 'observer' | 'standalone' | 'read-only';

/** The chain of a request, and the one that writes the log (setupRequestProcessors). */
export const chains: Readonly<Record<Mode, readonly (readonly Processor[])[]>> = {
  leader: [
    ['Leader', 'Prep', 'Proposal', 'Commit', 'ToBeApplied', 'Final'],
    ['Sync', 'Ack'],
  ],
  follower: [
    ['Follower', 'Commit', 'Final'],
    ['Sync', 'SendAck'],
  ],
  observer: [['Observer', 'Commit', 'Final'], ['Sync']],
  standalone: [['Prep', 'Sync', 'Final']],
  'read-only': [['ReadOnly', 'Prep', 'Final']],
};

/** A request that waits in a processor. Only a transaction has a zxid. */
export interface Stay {
  readonly key: string;
  readonly zxid: string | null;
  readonly text: string;
  readonly reason: 'acks' | 'leader' | 'behindWrite' | 'behindSync' | 'disk';
}

/** What the clients of a server have to do with its processors. */
export interface Calls {
  readonly mode: Mode;
  readonly waiting: readonly Stay[];
  /** Whether a call has entered the chain in the last step. */
  readonly hasTaken: boolean;
  /** The calls that it has answered in the last step without a transaction. */
  readonly answered: readonly string[];
}

export interface Stage {
  readonly processor: Processor;
  readonly stays: readonly Stay[];
  /** Whether it has handled a request in the last step. Only Sync and Commit take time. */
  readonly hasWorked: boolean;
}

export interface Processors {
  readonly mode: Mode;
  readonly stages: readonly Stage[];
  /** The requests that have reached Final in the last step. */
  readonly finished: readonly string[];
}

/** Where each open request of a serving server is, and where the last step has moved one. */
export function processorsOf(server: ServerContext, before: ServerContext, calls: Calls): Processors {
  const { mode } = calls;
  const waiting = waitingIn(server, calls);
  const applied = toArray(server.stable.history, before.applied, server.applied).map(textOf);
  const finished = [...applied, ...calls.answered];
  const worked = workedIn(server, before, calls, finished.length > 0);
  const stages = chains[mode]
    .flat()
    .map((processor) => ({ processor, stays: waiting[processor] ?? [], hasWorked: worked[processor] }));
  return { mode, stages, finished };
}

const textOf = ({ zxid, body }: Transaction): string => shortened(`${shortZxid(zxid)} ${commandOf(body)}`);

function waitingIn(server: ServerContext, calls: Calls): Partial<Record<Processor, readonly Stay[]>> {
  const { self, role, stable, durable } = server;
  const stayOf = (txn: Transaction, reason: Stay['reason']): Stay => ({
    key: `${self} ${txn.zxid}`,
    zxid: shortZxid(txn.zxid),
    text: textOf(txn),
    reason,
  });
  const unwritten = toArray(stable.history, durable.history.length).map((txn) => stayOf(txn, 'disk'));
  if (role?.type !== 'leader') return { Sync: unwritten, Commit: calls.waiting };
  // On the leader, a write is already a proposal.
  const reads = calls.waiting.filter(({ reason }) => reason !== 'leader');
  if (calls.mode === 'standalone') return { Sync: [...unwritten, ...reads] };
  return { Sync: unwritten, Commit: [...role.outstanding.map(({ txn }) => stayOf(txn, 'acks')), ...reads] };
}

function workedIn(
  server: ServerContext,
  before: ServerContext,
  { mode, hasTaken }: Calls,
  hasFinished: boolean,
): Readonly<Record<Processor, boolean>> {
  const hasAppended = server.stable.history.length > before.stable.history.length;
  const hasLogged = server.durable.history.length > before.durable.history.length;
  const acksAtOnce = mode === 'leader' && server.rulesOff.includes('log-before-ack');
  const hasAcked = acksAtOnce ? hasAppended : (server.role?.acked ?? 0) > (before.role?.acked ?? 0);
  // A write of a learner's client enters the leader at PrepRequestProcessor.
  const hasEntered = hasTaken || (hasAppended && server.role?.type === 'leader');
  return {
    Leader: hasTaken,
    Follower: hasTaken,
    Observer: hasTaken,
    ReadOnly: hasTaken,
    Prep: mode === 'read-only' ? hasFinished : hasEntered,
    Proposal: hasEntered,
    Commit: hasEntered || hasFinished,
    ToBeApplied: hasFinished,
    Final: hasFinished,
    Sync: hasAppended || (hasLogged && !hasAcked) || (mode === 'standalone' && hasTaken),
    Ack: hasAcked,
    SendAck: hasAcked,
  };
}
