import type { Access } from '../../../../engine/contract/access';
import type { Trace } from '../../../../engine/kernel/trace';
import { nameIn } from '../../../../engine/kernel/world';
import { findNode, type TxnBody } from '../../../zookeeper/model/data/data-tree';
import type { Service } from '../../model/state';
import { firstTree } from '../../model/tree/first-tree';
import { operationsIn, type Shown } from './operations';

/** The client of what the servers write themselves. */
const servers = 'ZooKeeper';

/** What the clients have read and written of the data of znodes. Lists of children and versions are no value of a key. */
export function accessesIn(trace: Trace<Service>): readonly Access[] {
  const { operations } = operationsIn(trace);
  const clients = clientsOfSessions(operations, trace);
  const tree = firstTree(trace.setup.config);
  const accesses = operations.flatMap((operation) => {
    const { from, to, txn } = operation;
    const client = clients.get(operation.process) ?? servers;
    return (txn === null ? readBy(operation) : writtenBy(txn.body)).map((use): Access => {
      const znode = findNode(tree, use.key);
      return { ...use, client, from, to, ...(znode && { initial: znode.data ?? '' }) };
    });
  });
  // The servers change their own znodes without a transaction.
  return accesses.filter(({ key }) => !key.startsWith('/zookeeper/'));
}

/** ZooKeeper keeps the order of calls only within a session. So each session is a client: A, then A.2. */
function clientsOfSessions(operations: readonly Shown[], trace: Trace<Service>): ReadonlyMap<string | null, string> {
  const clients = new Map<string | null, string>();
  const counts = new Map<string, number>();
  for (const { client, process: session } of operations.toSorted((a, b) => a.from - b.from)) {
    if (client === null || clients.has(session)) continue;
    const name = nameIn(trace, client);
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    clients.set(session, count === 1 ? name : `${name}.${count}`);
  }
  return clients;
}

type Use = Pick<Access, 'type' | 'key' | 'value'>;

function readBy({ call, answer, reads }: Shown): readonly Use[] {
  if (reads === null) return [];
  if (reads.value === null) return [{ type: 'read', key: reads.register, value: null }];
  return call?.type === 'getData' ? [{ type: 'read', key: reads.register, value: answer?.data ?? '' }] : [];
}

function writtenBy(body: TxnBody): readonly Use[] {
  if ('parts' in body) return body.parts.flatMap(writtenBy);
  if (body.type === 'delete') return [{ type: 'write', key: body.path, value: null }];
  return 'data' in body ? [{ type: 'write', key: body.path, value: body.data ?? '' }] : [];
}
