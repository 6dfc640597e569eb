import type { Act } from '../../../engine/kernel/act';
import { instant, processId } from '../../../engine/kernel/ids';
import { advanceTo, begin, intervene, worldAt } from '../../../engine/kernel/run';
import type { Trace } from '../../../engine/kernel/trace';
import { type Process, processOf, type World } from '../../../engine/kernel/world';
import { dialect } from '../explain/dialect/dialect';
import { zookeeper } from '../model/protocol';
import type { ZooKeeper, ZooKeeperRequest } from '../model/state';

/** A run from front matter, acts and waits in milliseconds. */
export function runOf(
  fields: Readonly<Record<string, unknown>>,
  ...doings: readonly (Act<ZooKeeper> | number)[]
): Trace<ZooKeeper> {
  const setup = dialect.readSetup(fields);
  if (!setup.ok) throw new Error(JSON.stringify(setup.problems));
  return goOn(begin(zookeeper, setup.value), ...doings);
}

export function goOn(trace: Trace<ZooKeeper>, ...doings: readonly (Act<ZooKeeper> | number)[]): Trace<ZooKeeper> {
  let longer = trace;
  for (const doing of doings) {
    if (typeof doing === 'number') {
      longer = advanceTo(longer, instant(longer.head.world.now + doing * 1000));
      continue;
    }
    const acted = intervene(longer, doing);
    if (!acted.ok) throw new Error(acted.refusal);
    longer = acted.trace;
  }
  return longer;
}

export const kill = (sid: number) => ({ type: 'crash', process: processId(sid) }) as const;
export const startUp = (sid: number) => ({ type: 'start', process: processId(sid) }) as const;
export const ask = (sid: number, request: ZooKeeperRequest) =>
  ({ type: 'request', process: processId(sid), request }) as const;
export const create = (sid: number, path: string) => ask(sid, { type: 'create', path, data: 'x' });
export const cutOff = (a: number, b: number) =>
  ({ type: 'cut', from: processId(a), to: processId(b), bothWays: true }) as const;

export function serverIn(world: World<ZooKeeper>, sid: number): Process<ZooKeeper> {
  const server = processOf(world, processId(sid));
  if (server === undefined) throw new Error(`no server ${sid}`);
  return server;
}

/** The world after the first step in which a server satisfies a condition. */
export function firstWorld(
  trace: Trace<ZooKeeper>,
  sid: number,
  holds: (server: Process<ZooKeeper>) => boolean,
): World<ZooKeeper> {
  for (let step = 0; step < trace.steps.length; step++) {
    const world = worldAt(trace, step);
    if (holds(serverIn(world, sid))) return world;
  }
  throw new Error('it never held');
}
