import { type Instant, instant } from '../../../../engine/kernel/ids';
import { mapEntries } from '../../../../engine/kernel/persistent-map';
import type { Trace } from '../../../../engine/kernel/trace';
import { isRunning, processOf, type World } from '../../../../engine/kernel/world';
import { isSettled as isEnsembleSettled } from '../../../zookeeper/explain/dialect/settled';
import { hasEnded, isConnected } from '../../model/client/state';
import { linkAt, servingOf } from '../../model/server/turn';
import { clientOf, isRunningClient, type RunningClient, serverOf, withServersOnly } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { dueAt, mortals } from '../../model/tree/walk';
import { areLinked } from '../overview';

/** Whether only pings are left: no client or server is about to notice a fault, no session is running out, and no recipe is at work. */
export function isSettled(trace: Trace<Service>): boolean {
  const { world } = trace.head;
  const up = world.processes.filter(({ status }) => status === 'up');
  return (
    up.every((process) =>
      isRunningClient(process) ? isClientAtRest(world, process) : isServerAtRest(world, process),
    ) && isEnsembleSettled(withServersOnly(trace))
  );
}

function isClientAtRest(world: World<Service>, { id, timers, state: { context } }: RunningClient): boolean {
  if (timers.sleep !== undefined || timers.callback !== undefined) return false;
  if (hasEnded(context)) return true;
  const { server, pending, outgoing, hosts, lastZxid, options, session, nextAttempt, state } = context;
  const takes = (host: typeof id): boolean => {
    const there = areLinked(world, id, host) ? serverOf(processOf(world, host)) : null;
    const mode = there && servingOf(there).mode;
    const { features } = world.setup.config;
    if (there === null || there.lastProcessed < lastZxid || (there.role?.type === 'leader' && !features.leaderServes))
      return false;
    return (
      mode === 'readWrite' ||
      (mode === 'readOnly' &&
        options.readOnly &&
        features.localSessionsEnabled &&
        (session === null || context.reached === 'readOnly'))
    );
  };
  const isWritable = (host: typeof id): boolean => takes(host) && serverOf(processOf(world, host))?.role != null;
  const own = server === null ? null : serverOf(processOf(world, server));
  if (isConnected(context))
    return (
      own !== null &&
      // After a loss of power, the server is back without this connection.
      linkAt(own, context.connection) !== undefined &&
      pending.length === 0 &&
      areLinked(world, id, own.self) &&
      (state === 'SyncConnected' || !hosts.some(isWritable))
    );
  return nextAttempt === null && (outgoing.length === 0 || context.reached === 'nothing') && !hosts.some(takes);
}

/** The page waits at most this many milliseconds for a time to live. */
const longestWait = 40_000;

function isServerAtRest(world: World<Service>, process: World<Service>['processes'][number]): boolean {
  const server = serverOf(process);
  if (server === null || !isRunning(process)) return true;
  const { timers } = process;
  if (timers.snapshot !== undefined || timers.lateEvents !== undefined || timers.readOnly !== undefined) return false;
  const isAlive = (session: string): boolean =>
    world.processes.some((each) => {
      const client = each.status === 'up' ? clientOf(each) : null;
      return client?.session === session && isConnected(client);
    });
  if (![...mapEntries(servingOf(server).tracked)].every(([session]) => isAlive(session))) return false;
  const horizon = world.now / 1000 + longestWait;
  return (
    timers.containers === undefined ||
    mortals(server.tree.root).every(({ node }) => (dueAt(node) ?? horizon) >= horizon)
  );
}

/** From when a leader may delete each empty container, and each znode with a time to live. */
export const cleanupDeadlines = (world: World<Service>): readonly Instant[] =>
  world.processes.flatMap((process) => {
    const server = process.status === 'up' && process.timers.containers !== undefined ? serverOf(process) : null;
    const deadlinesMs = server === null ? [] : mortals(server.tree.root).flatMap(({ node }) => dueAt(node) ?? []);
    return deadlinesMs.map((ms) => instant(ms * 1000));
  });
