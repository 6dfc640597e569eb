import { entries } from '../../src/cli/entries';
import { instant } from '../../src/engine/kernel/ids';
import { advanceTo, begin, intervene } from '../../src/engine/kernel/run';
import { last, slice } from '../../src/engine/kernel/vector';
import type { AnyTrace } from '../../src/engine/runs/any-trace';
import { collectGarbage } from '../gc-pauses';
import { stopwatch } from '../stopwatch';

/** Commands of one client, which has a session on a follower of three servers. */
export interface Load {
  /** The number of children of `/many`. */
  readonly znodes: number;
  readonly config?: Readonly<Record<string, string>>;
  /** These come first, and are not measured. */
  readonly before?: readonly string[];
  /** One round, which is repeated. */
  readonly round: readonly string[];
  readonly rounds: number;
  /** Whether it asks after each command if the run has settled, as the page does. */
  readonly asksIfSettled?: boolean;
}

interface ClientsInput {
  readonly loads: readonly Load[];
  readonly passes: number;
}

/** The microseconds of a round for each load. The loads take turns, and other programs only slow them down, so the best pass counts. */
export function measureClients({ loads, passes }: ClientsInput): readonly number[] {
  const prepared = loads.map(prepare);
  const times = Array.from({ length: passes }, () => prepared.map((measure) => measure()));
  return loads.map((_, i) => Math.min(...times.flatMap((pass) => pass[i] ?? [])));
}

/** Virtual time between two looks at whether a command has ended. */
const betweenLooks = 20_000;

function prepare({ znodes, config = {}, before = [], round, rounds, asksIfSettled = false }: Load): () => number {
  const entry = entries.find(({ protocol }) => protocol.id === 'zookeeper-service');
  const fields = { servers: 3, clients: { A: { servers: ['S1'] } }, config };
  const setup = entry?.dialect.readSetup({ ...fields, znodes: { '/a': 'x', '/many': { children: znodes } } });
  const client = setup?.ok ? setup.value.processes.at(-1) : undefined;
  if (!entry || !setup?.ok || !client) throw new Error('ZooKeeper can have a client');
  const perform = (trace: AnyTrace, text: string): AnyTrace => {
    const request = entry.dialect.readRequest(text.split(' '));
    const asked = request.ok ? intervene(trace, { type: 'request', process: client.id, request: request.value }) : null;
    if (!asked?.ok) throw new Error(`a client takes the command ${text}`);
    const later = finished(asked.trace);
    if (asksIfSettled) entry.dialect.isSettled(later);
    return later;
  };
  const start = before.reduce(perform, advanceTo(begin(entry.protocol, setup.value), instant(2_000_000)));
  return () => {
    collectGarbage();
    const lap = stopwatch();
    let trace = start;
    for (let i = 0; i < rounds; i++) trace = round.reduce(perform, trace);
    const { ownMs } = lap();
    for (const request of slice(trace.head.world.requests))
      if (entry.portrait.outcome(request).status !== 'ok') throw new Error('every command succeeds');
    return (ownMs * 1000) / rounds;
  };
}

/** Runs until the last request has its outcome. */
function finished(asked: AnyTrace): AnyTrace {
  const isOpen = ({ head: { world } }: AnyTrace): boolean => last(world.requests)?.outcome === null;
  let trace = asked;
  let { now } = asked.head.world;
  do {
    now = instant(now + betweenLooks);
    trace = advanceTo(trace, now);
  } while (isOpen(trace));
  return trace;
}
