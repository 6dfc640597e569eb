import type { Trace } from '../../../../engine/kernel/trace';
import { toArray } from '../../../../engine/kernel/vector';
import { type ClientRequest, nameIn, type Process } from '../../../../engine/kernel/world';
import { requestFacts } from '../../../shared/facts';
import { ensembleFacts, statFacts } from '../../../zookeeper/explain/dialect/facts';
import { type Acl, type Stat, statOf } from '../../../zookeeper/model/data/data-tree';
import { hexZxid, parseZxid } from '../../../zookeeper/model/zxid';
import { type Answer, watchKinds } from '../../model/calls';
import { isConnected } from '../../model/client/state';
import { watchedPaths } from '../../model/client/watches';
import { clientsIn, withServersOnly } from '../../model/servers-only';
import { ownerText } from '../../model/shell/output';
import type { Service } from '../../model/state';
import { subtree } from '../../model/tree/walk';
import { lastKnown, milestonesOf, ownerOf, sessionOf, tellerIn } from '../overview';
import { writeRequest } from './request-words';

type Data = Readonly<Record<string, unknown>>;

/** The facts of the ensemble, and those of its clients. */
export function facts(trace: Trace<Service>): Data {
  const { world } = trace.head;
  const teller = tellerIn(world);
  const znodes = (teller === null ? [] : subtree('/', teller.tree.root)).map(({ path, node }) => ({
    ...{ path, data: node.data, stat: statWithOwner(statOf(node)), acl: aclFacts(node.acl) },
    ephemeralOwner: node.ephemeralOwner || null,
    owner: node.ephemeralOwner === 0 ? null : ownerOf(world, node.ephemeralOwner),
    ...{ container: node.cleanup === 'container', ttl: typeof node.cleanup === 'number' ? node.cleanup : null },
  }));
  return {
    ...ensembleFacts(withServersOnly(trace), toArray(world.requests).map(callFacts)),
    ...{ protocol: 'zookeeper', znodesOf: teller?.self ?? null, znodes },
    clients: clientsIn(world).map((client) => clientFacts(trace, client)),
  };
}

const statWithOwner = (stat: Stat): Data => ({ ...statFacts(stat), ephemeralOwner: ownerText(stat.ephemeralOwner) });
const aclFacts = (acl: Acl): readonly Data[] => acl.map(({ perms, scheme, id }) => ({ perms, scheme, id }));

function callFacts(request: ClientRequest<Service>): Data {
  const result = request.outcome?.type === 'answered' ? request.outcome.result : null;
  return {
    ...requestFacts(request, writeRequest(request.request)),
    zxid: result?.zxid == null ? null : hexZxid(result.zxid),
    result: result?.answer == null ? null : answerFacts(result.answer),
    output: result?.output ?? null,
  };
}

const answerFacts = ({ stat, acl, parts, names, ...plain }: Answer): Data => ({
  ...{ ...plain, ...(names && { children: names }), ...(stat && { stat: statWithOwner(stat) }) },
  ...{ ...(acl && { acl: aclFacts(acl) }), ...(parts && { parts: parts.map(answerFacts) }) },
});

/** ZooKeeper.States for each state that the watcher hears of. */
export const stateNames = {
  ...{ Disconnected: 'CONNECTING', SyncConnected: 'CONNECTED', ConnectedReadOnly: 'CONNECTEDREADONLY' },
  ...{ Expired: 'CLOSED', Closed: 'CLOSED', AuthFailed: 'AUTH_FAILED' },
} as const;

function clientFacts(trace: Trace<Service>, process: Process<Service>): Data {
  const { world } = trace.head;
  const { id, status } = process;
  const client = lastKnown(process);
  const isRunning = client !== null && (status === 'up' || status === 'paused');
  const events = milestonesOf(trace, id, 'notified').map(({ at, facts: { event, state, path, zxid } }) => {
    const number = parseZxid(String(zxid));
    return { type: event, state, path, zxid: number === null ? null : hexZxid(number), atUs: at };
  });
  return {
    ...{ id, name: nameIn(world, id), status: status === 'dead' ? 'down' : status },
    ...{ state: isRunning ? stateNames[client.state] : null, session: client?.session ?? null },
    sessionState: sessionOf(world, process).state.replace('frozen', 'open'),
    ...{ timeout: client?.timeout ?? null, server: isRunning && isConnected(client) ? client.server : null },
    ...{ lastZxid: client && hexZxid(client.lastZxid), events },
    watches: isRunning ? watchKinds.flatMap((kind) => watchedPaths(client, kind).map((path) => ({ kind, path }))) : [],
    requests: toArray(world.requests)
      .filter(({ target }) => target === id)
      .map(callFacts),
    holds: (isRunning && client.program?.holds?.name) || null,
  };
}
