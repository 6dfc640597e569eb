import { duration, type Instant, instant } from '../src/engine/kernel/ids';
import { advanceTo, begin, intervene } from '../src/engine/kernel/run';
import type { Trace } from '../src/engine/kernel/trace';
import type { Setup } from '../src/engine/kernel/world';
import { dialect } from '../src/protocols/zookeeper/explain/dialect/dialect';
import { zookeeper } from '../src/protocols/zookeeper/model/protocol';
import type { ZooKeeper, ZooKeeperRequest } from '../src/protocols/zookeeper/model/state';

export type ClusterTrace = Trace<ZooKeeper>;

/** Virtual time between two requests. It is so short that the leader is never idle. */
const betweenRequests = duration(3000);
/** Later requests write to these znodes, so that the tree stops growing. */
const znodes = 200;
/** Even 51 servers have elected a leader by then. */
const electionEnd = instant(3_000_000);

export function clusterOf(servers: number): Setup<ZooKeeper> {
  const setup = dialect.readSetup({ servers, seed: 1 });
  if (!setup.ok) throw new Error(`a cluster of ${servers} servers is possible`);
  return setup.value;
}

export const elected = (setup: Setup<ZooKeeper>): ClusterTrace => advanceTo(begin(zookeeper, setup), electionEnd);

/** Adds requests until the run has at least `steps` steps. */
export function driven(trace: ClusterTrace, steps: number): ClusterTrace {
  let longest = trace;
  for (let number = requestsIn(trace); longest.steps.length < steps; number++) longest = withRequest(longest, number);
  return longest;
}

const requestsIn = (trace: ClusterTrace): number => trace.interventions.length;

function withRequest(trace: ClusterTrace, number: number): ClusterTrace {
  const servers = trace.setup.processes;
  const { id } = servers[number % servers.length] ?? { id: undefined };
  if (id === undefined) throw new Error('a cluster has servers');
  const asked = intervene(trace, { type: 'request', process: id, request: requestOf(number) });
  if (!asked.ok) throw new Error(`a server that is up takes a request: ${asked.refusal}`);
  return advanceTo(asked.trace, later(asked.trace.head.world.now));
}

const later = (now: Instant): Instant => instant(now + betweenRequests);

function requestOf(number: number): ZooKeeperRequest {
  const path = `/n${number % znodes}`;
  return number < znodes
    ? { type: 'create', path, data: 'x' }
    : { type: 'setData', path, data: `y${number}`, version: -1 };
}
