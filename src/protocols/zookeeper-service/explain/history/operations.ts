import type { ProcessId } from '../../../../engine/kernel/ids';
import { oncePer } from '../../../../engine/kernel/once-per';
import { actorOf, arrivalIn } from '../../../../engine/kernel/run';
import type { Trace } from '../../../../engine/kernel/trace';
import { slice } from '../../../../engine/kernel/vector';
import { applyTxn, findNode, type Stat, type TxnBody } from '../../../zookeeper/model/data/data-tree';
import { parentPath } from '../../../zookeeper/model/data/znode-path';
import type { Transaction } from '../../../zookeeper/model/messages';
import { noZxid, shortZxid, startsEpoch } from '../../../zookeeper/model/zxid';
import { type Answer, type Call, isWrite } from '../../model/calls';
import { askerOf, type Service } from '../../model/state';
import { firstTree } from '../../model/tree/first-tree';
import { tellerIn } from '../overview';
import type { History, Operation, Value } from './consistency';

/** An operation as the page shows it. `client` is null for a write of the servers, such as the end of a session. */
export interface Shown extends Operation {
  readonly client: ProcessId | null;
  readonly call: Call | null;
  readonly answer: Answer | null;
  readonly txn: Transaction | null;
}

/** Each znode is a register. Every change of its data, its children or its ACL changes one of these fields of its Stat. */
function versionOf(stat: Pick<Stat, 'mzxid' | 'pzxid' | 'aversion'> | null): Value {
  // No write has the counter 0. The first configuration has such a zxid, and it is there from the start.
  return stat && `${startsEpoch(stat.mzxid) ? noZxid : stat.mzxid} ${stat.pzxid} ${stat.aversion}`;
}

interface Sent {
  readonly client: ProcessId;
  readonly session: string;
  readonly xid: number;
  readonly call: Call;
  readonly from: number;
  to: number | null;
  answer: Answer | null;
}

/** The reads and writes of all clients. The log says whether a write without an answer has happened. */
export const operationsIn = oncePer((trace: Trace<Service>): History<Shown> => {
  const sent = callsIn(trace);
  const teller = tellerIn(trace.head.world);
  const log = teller === null ? [] : [...slice(teller.stable.history, 0, teller.applied)];
  const byKey = new Map(sent.map((each) => [`${each.client} ${each.session} ${each.xid}`, each]));
  const times = new Map(
    [...slice(trace.milestones)].map(({ milestone, facts, at }) => [`${milestone} ${facts.zxid}`, at]),
  );
  const start = firstTree(trace.setup.config);
  let tree = start;
  const writes = log.flatMap((txn): readonly Shown[] => {
    tree = applyTxn(tree, txn);
    const asker = askerOf(txn);
    const own = asker && byKey.get(`${asker.client} ${asker.session} ${asker.xid}`);
    const [from = 0, to = from] = ['proposed', 'committed'].map((name) => times.get(`${name} ${shortZxid(txn.zxid)}`));
    const changes = new Map(changedBy(txn.body).map((path) => [path, versionOf(findNode(tree, path))]));
    const who = own ? shownOf(own) : { client: null, process: null, call: null, answer: null, from, to };
    return changes.size === 0 ? [] : [{ ...who, txn, writes: changes, reads: null }];
  });
  const reads = sent.flatMap(partsOf).flatMap((part): readonly Shown[] => {
    const read = readIn(part);
    return read === null ? [] : [{ ...shownOf(part), txn: null, writes: new Map(), reads: read }];
  });
  return { operations: [...writes, ...reads], first: (path) => versionOf(findNode(start, path)) };
});

const shownOf = ({ client, session, call, answer, from, to }: Sent) => ({
  client,
  process: `${client} ${session}`,
  call,
  answer,
  from,
  to,
});

/** Every call that a client has sent, with its answer. */
export function callsIn({ steps }: Trace<Service>): readonly Sent[] {
  const sent: Sent[] = [];
  const sessions = new Map<ProcessId, string>();
  const open = new Map<string, Sent>();
  for (const step of slice(steps)) {
    const { effects, at } = step;
    const client = actorOf(step);
    if (client === null) continue;
    const message = arrivalIn(step)?.message;
    if (message?.type === 'SESSION') sessions.set(client, message.session ?? '');
    const answered = message?.type === 'REPLY' ? open.get(`${client} ${message.xid}`) : undefined;
    if (answered !== undefined && message?.type === 'REPLY')
      Object.assign(answered, { to: at, answer: message.answer });
    for (const effect of effects) {
      if (effect.type !== 'send' || effect.message.type !== 'CALL') continue;
      const { xid, call } = effect.message;
      // Calls that leave in one step still have an order.
      const from = Math.max(at, (sent.at(-1)?.from ?? 0) + 0.001);
      const own: Sent = { client, session: sessions.get(client) ?? '', xid, call, from, to: null, answer: null };
      sent.push(own);
      open.set(`${client} ${xid}`, own);
    }
  }
  return sent;
}

/** The znodes whose Stat a transaction changes. */
function changedBy(body: TxnBody): readonly string[] {
  if ('parts' in body) return body.parts.flatMap(changedBy);
  if (body.type === 'create' || body.type === 'delete') return [body.path, parentPath(body.path)];
  return 'path' in body ? [body.path] : [];
}

/** A server answers the reads of a `multi` one after another. */
export const partsOf = (sent: Sent): readonly Sent[] =>
  sent.call.type === 'multiRead'
    ? sent.call.parts.map((call, i) => ({
        ...sent,
        call,
        answer: sent.answer?.parts?.[i] ?? null,
        from: sent.from + i / 1e6,
      }))
    : [sent];

/** The Stat names the write whose result a read has seen. An answer without one cannot be judged, unless the znode is missing. */
function readIn({ call, answer }: Sent): Operation['reads'] {
  if (isWrite(call) || !('path' in call) || answer === null) return null;
  // The statistics of a quota change without a new Stat.
  if (call.path.endsWith('/zookeeper_stats') || (answer.stat === undefined && answer.error !== 'NONODE')) return null;
  return { register: call.path, value: versionOf(answer.stat ?? null) };
}
