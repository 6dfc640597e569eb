import type { ProcessId } from '../../../../engine/kernel/ids';
import { slice } from '../../../../engine/kernel/vector';
import { txnText } from '../../../zookeeper/model/data/txn-text';
import type { Transaction } from '../../../zookeeper/model/messages';
import type { ServerContext } from '../../../zookeeper/model/state';
import { shortZxid } from '../../../zookeeper/model/zxid';
import { callText } from '../../explain/call-text';
import { isWrite } from '../../model/calls';
import { modeOf } from '../../model/server/four-letter-words';
import { type Link, linksOf, type Queued, servingOf } from '../../model/server/turn';
import { askerOf } from '../../model/state';

/** The class of a processor, without `RequestProcessor` or `Processor`. */
export type Processor =
  | ('Leader' | 'Follower' | 'Observer' | 'ReadOnly')
  | ('Prep' | 'Proposal' | 'Commit' | 'ToBeApplied' | 'Final' | 'Sync' | 'Ack' | 'SendAck');

/** The chain of a request, and the one that writes the log (setupRequestProcessors). */
const chains: Readonly<Record<string, readonly (readonly Processor[])[]>> = {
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

/** A request in a processor. Most processors take no time, so a request has only `passed` them in the last step. */
export interface Stay {
  readonly client: ProcessId | null;
  readonly text: string;
  readonly reason: 'passed' | 'quorum' | 'leader' | 'earlier' | 'disk';
}

export interface Stage {
  readonly processor: Processor;
  readonly stays: readonly Stay[];
}

/** Where each open request of a server is, and where the last step has moved one. Empty if the server does not serve. */
export function processorsOf(server: ServerContext, earlier: ServerContext | null): readonly (readonly Stage[])[] {
  if (servingOf(server).mode === 'none') return [];
  const mode = modeOf(server);
  const before = earlier !== null && servingOf(earlier).mode === servingOf(server).mode ? earlier : server;
  const own = chains[mode] ?? [];
  const waiting = waitingIn(server, mode);
  const passed = passedIn(server, before, own[0] ?? []);
  return own.map((chain) =>
    chain.map((processor) => ({ processor, stays: [...(waiting[processor] ?? []), ...passed(processor)] })),
  );
}

const ofTxn = (txn: Transaction, reason: Stay['reason']): Stay => ({
  ...{ client: askerOf(txn)?.client ?? null, text: `${shortZxid(txn.zxid)} ${txnText(txn)}`, reason },
});
const ofCall = ({ stream }: Link, { call }: Queued, reason: Stay['reason']): Stay => ({
  ...{ client: stream?.client ?? null, text: callText(call), reason },
});

const txnsIn = ({ stable }: ServerContext, from: number, to: number, reason: Stay['reason']): readonly Stay[] =>
  [...slice(stable.history, from, Math.max(from, to))].map((txn) => ofTxn(txn, reason));

function waitingIn(server: ServerContext, mode: string): Partial<Record<Processor, readonly Stay[]>> {
  const { role, stable, durable } = server;
  const calls = linksOf(server).flatMap((link) =>
    link.queue.flatMap((queued) => {
      // On the leader, a write is already a proposal.
      if (queued.call.type === 'ping' || (queued.isForwarded && role?.type === 'leader')) return [];
      return ofCall(link, queued, queued.isForwarded ? 'leader' : 'earlier');
    }),
  );
  const unwritten = txnsIn(server, durable.history.length, stable.history.length, 'disk');
  if (mode === 'standalone') return { Sync: [...unwritten, ...calls] };
  const proposals = role?.type === 'leader' ? role.outstanding.map(({ txn }) => ofTxn(txn, 'quorum')) : [];
  return { Sync: unwritten, Commit: [...proposals, ...calls] };
}

function passedIn(
  server: ServerContext,
  before: ServerContext,
  chain: readonly Processor[],
): (processor: Processor) => readonly Stay[] {
  const moved = (count: (context: ServerContext) => number) => txnsIn(server, count(before), count(server), 'passed');
  const proposed = moved(({ stable }) => stable.history.length);
  const logged = moved(({ durable }) => durable.history.length);
  const applied = moved((context) => context.applied);
  const [taken, answered]: [Stay[], Stay[]] = [[], []];
  const links = new Map(linksOf(before).map((link) => [link.key, link]));
  for (const link of linksOf(server)) {
    const { queue = [], traffic } = links.get(link.key) ?? {};
    const { last } = link.traffic;
    const isNew = (queued: Queued): boolean =>
      queued.call.type !== 'ping' && queue.every(({ xid }) => xid !== queued.xid);
    const isTxn = (queued: Queued): boolean => queued.isForwarded && isWrite(queued.call);
    // The world before the step can come from another replay, so equal values are not the same object.
    const isOld = link.traffic.latency.count === traffic?.latency.count;
    const done = last === null || isOld || last.call.type === 'ping' || isTxn(last) ? [] : [last];
    const fresh = [...link.queue, ...done].filter((queued) => isNew(queued) && !(isTxn(queued) && proposed.length > 0));
    taken.push(...fresh.map((queued) => ofCall(link, queued, 'passed')));
    answered.push(...done.map((queued) => ofCall(link, queued, 'passed')));
  }
  const isHere = [...slice(server.stable.history, before.stable.history.length)].some(
    (txn) => server.role?.type === 'leader' && txn.origin?.server === server.self,
  );
  const queueAt = chain.findIndex((processor) => processor === 'Commit' || processor === 'Sync');
  return (processor) => {
    const position = chain.indexOf(processor);
    if (position === -1) return processor === 'Sync' ? [] : logged;
    if (position === queueAt) return answered;
    if (position > queueAt) return [...applied, ...answered];
    // A write of a learner's client enters the leader at PrepRequestProcessor.
    return processor === 'Prep' || processor === 'Proposal' || isHere ? [...proposed, ...taken] : taken;
  };
}
