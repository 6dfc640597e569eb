import type { Trace } from '../../../../engine/kernel/trace';
import { slice } from '../../../../engine/kernel/vector';
import { type ClientRequest, isRunning, nameIn, type World } from '../../../../engine/kernel/world';
import { invariantFacts, requestFacts } from '../../../shared/facts';
import { nodes, type Stat } from '../../model/data/data-tree';
import { diskFiles } from '../../model/data/log-files';
import type { ZooKeeper } from '../../model/state';
import { hexZxid } from '../../model/zxid';
import {
  committed,
  committedOf,
  contextOf,
  currentEpoch,
  lastZxidOfServer,
  leaderKnownTo,
  leaderOf,
  logOf,
  placeOf,
  type Server,
  stableOf,
  voteOf,
} from '../ensemble';
import { lastSyncMode, leaderships } from '../leaderships';
import { writeRequest } from '../request-text';

type Data = Readonly<Record<string, unknown>>;

/** The state at the end of a run as JSON data. Its schema is public/schema/facts-1.json. */
export const facts = (trace: Trace<ZooKeeper>): Data =>
  ensembleFacts(
    trace,
    Array.from(slice(trace.head.world.requests), (each) => ({
      ...requestFacts(each, writeRequest(each.request)),
      zxid: zxidOf(each),
    })),
  );

export function ensembleFacts(trace: Trace<ZooKeeper>, requests: readonly Data[]): Data {
  const { world } = trace.head;
  const leader = leaderOf(world);
  const teller = tellerOf(world);
  return {
    format: 'ensemble-facts',
    version: 1,
    protocol: trace.setup.protocol,
    seed: trace.setup.seed,
    timeUs: world.now,
    steps: trace.steps.length,
    leader,
    epoch: currentEpoch(world),
    committed: hexZxid(committed(world)),
    servers: world.processes.map((server) => serverFacts(trace, server)),
    requests,
    leaderships: leaderships(trace).map(({ at, step, leader: id, epoch }) => ({ atUs: at, step, leader: id, epoch })),
    znodesOf: teller?.id ?? null,
    znodes: teller === null ? [] : znodeFacts(teller),
    invariants: invariantFacts(trace),
  };
}

/** The server whose tree the facts list: the leader, or else the running server that has applied the most. */
function tellerOf(world: World<ZooKeeper>): Server | null {
  const leader = leaderOf(world);
  const running = world.processes.filter(isRunning);
  const newest = running.reduce<Server | null>(
    (best, server) => (best === null || lastZxidOfServer(server) > lastZxidOfServer(best) ? server : best),
    null,
  );
  return running.find(({ id }) => id === leader) ?? newest;
}

function serverFacts(trace: Trace<ZooKeeper>, server: Server): Data {
  const context = contextOf(server);
  const place = placeOf(server);
  const { acceptedEpoch, currentEpoch: current } = stableOf(server);
  const zxidCommitted = committedOf(server);
  return {
    id: server.id,
    name: nameIn(trace, server.id),
    kind: server.kind,
    status: server.status === 'dead' ? 'down' : server.status,
    state: place?.state ?? null,
    phase: place?.phase ?? null,
    leader: leaderKnownTo(server),
    logicalClock: context?.election.round ?? null,
    vote: voteFacts(server),
    acceptedEpoch,
    currentEpoch: current,
    lastZxid: hexZxid(lastZxidOfServer(server)),
    log: Array.from(slice(logOf(server)), ({ zxid }) => hexZxid(zxid)),
    logOnDisk: server.disk.stable.history.length,
    files: diskFiles(server.disk.stable).map(({ name }) => name),
    committed: zxidCommitted === null ? null : hexZxid(zxidCommitted),
    syncMode: lastSyncMode(trace, server.id),
  };
}

function voteFacts(server: Server): Data | null {
  const vote = voteOf(server);
  // A looking observer votes for no server.
  return vote === null || vote.leader < 0 ? null : { ...vote, zxid: hexZxid(vote.zxid) };
}

function zxidOf({ outcome }: ClientRequest<ZooKeeper>): string | null {
  return outcome?.type === 'answered' ? hexZxid(outcome.result.zxid) : null;
}

function znodeFacts(server: Server): readonly Data[] {
  const context = contextOf(server);
  return context === null
    ? []
    : Array.from(nodes(context.tree), ({ path, data, stat }) => ({ path, data, stat: statFacts(stat) }));
}

export const statFacts = (stat: Stat): Data => ({
  ...stat,
  czxid: hexZxid(stat.czxid),
  mzxid: hexZxid(stat.mzxid),
  pzxid: hexZxid(stat.pzxid),
});
