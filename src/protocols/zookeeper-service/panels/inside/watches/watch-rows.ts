import type { Instant, ProcessId } from '../../../../../engine/kernel/ids';
import { oncePer } from '../../../../../engine/kernel/once-per';
import { mapEntries } from '../../../../../engine/kernel/persistent-map';
import type { Facts } from '../../../../../engine/kernel/protocol';
import { actorOf } from '../../../../../engine/kernel/run';
import { messageOf } from '../../../../../engine/kernel/step-event';
import type { Step } from '../../../../../engine/kernel/trace';
import { isCut, isRunning, nameIn, type Process, processOf, type World } from '../../../../../engine/kernel/world';
import type { ServerContext } from '../../../../zookeeper/model/state';
import { underWay } from '../../../../zookeeper/panels/inside/requests/under-way';
import { type WatchKind, watchKinds } from '../../../model/calls';
import { type ClientContext, type ClientEvent, isConnected } from '../../../model/client/state';
import { watchedPaths } from '../../../model/client/watches';
import { linkAt, servingOf } from '../../../model/server/turn';
import { clientOf, clientsIn, serverCount, serverOf } from '../../../model/servers-only';
import type { Service } from '../../../model/state';
import { lastServerOf } from '../client-link';

/** A client and a server. A client that has moved has a second row, as long as its old server keeps its watches. */
export interface WatchRow {
  readonly server: Party & { readonly epoch: number };
  readonly client: Party;
  readonly link: 'open' | 'cut' | 'none';
  readonly onServer: readonly Entry[];
  readonly travelling: readonly WatchEvent[];
  /** Null if the client is down or has moved. */
  readonly inClient: InClient | null;
}

interface Party {
  readonly id: ProcessId;
  readonly name: string;
  readonly status: 'up' | 'paused' | 'down';
}

export interface InClient {
  readonly entries: readonly Entry[];
  readonly waiting: readonly WatchEvent[];
  /** The event of the running watcher. A watcher that takes no time has it only for the step of its call. */
  readonly running: WatchEvent | null;
  readonly busyUntil: Instant | null;
  /** Where the last step has put an event. */
  readonly changed: 'waiting' | 'running' | null;
}

/** A watch in a table. With any `change` but `set`, the last step has removed it. */
export interface Entry {
  readonly table: WatchKind;
  readonly path: string;
  readonly isLasting: boolean;
  readonly change: 'set' | 'fired' | 'usedUp' | 'dropped' | null;
}

export interface WatchEvent {
  readonly type: string;
  readonly path: string;
}

export interface LastStep {
  readonly world: World<Service>;
  readonly before: World<Service>;
  readonly step: Step<Service> | undefined;
}

/** The rows of all clients that watch, ordered by server. */
export function watchRows(last: LastStep): readonly WatchRow[] {
  const { world } = last;
  const events = underWay(world).flatMap(({ from, to, message }) =>
    message.type === 'EVENT' ? [{ from, to, type: message.event, path: message.path }] : [],
  );
  return world.processes.slice(0, serverCount(world)).flatMap((server) =>
    clientsIn(world).flatMap((client): readonly WatchRow[] => {
      const context = clientOf(client);
      const isHere = context !== null && (lastServerOf(context) ?? context.hosts[0]) === server.id;
      const onServer = entriesOnServer(last, server.id, client.id);
      const travelling = events.filter(({ from, to }) => from === server.id && to === client.id);
      const inClient = isHere ? inClientOf(last, client, context) : null;
      const hasEvent = [inClient?.running, ...(inClient?.waiting ?? [])].some((event) => event?.path);
      const count = onServer.length + travelling.length + (inClient?.entries.length ?? 0);
      if (count === 0 && !hasEvent && !(isHere && isBetweenWatches(context, serverOf(server)))) return [];
      const isBlocked = isCut(world, server.id, client.id) || isCut(world, client.id, server.id);
      return [
        {
          server: { ...partyOf(world, server), epoch: server.disk.stable.currentEpoch },
          client: partyOf(world, client),
          link: isBlocked ? 'cut' : isHere && isConnected(context) && isRunning(server) ? 'open' : 'none',
          onServer,
          travelling,
          inClient,
        },
      ];
    }),
  );
}

const partyOf = (world: World<Service>, { id, status }: Process<Service>): Party => ({
  id,
  name: nameIn(world, id),
  status: status === 'dead' ? 'down' : status,
});

/** Such a client has a row with empty tables. Otherwise the rows would jump with each event. */
const isBetweenWatches = ({ pending, connection }: ClientContext, server: ServerContext | null): boolean =>
  pending.some(({ call }) => call.type === 'addWatch' || ('watch' in call && call.watch)) ||
  (server !== null && linkAt(server, connection)?.hasWatched === true);

const entriesByClient = oncePer((server: ServerContext): ReadonlyMap<ProcessId | undefined, readonly Entry[]> => {
  const found = new Map<ProcessId | undefined, Entry[]>();
  for (const table of ['data', 'children'] as const)
    for (const [path, watches] of mapEntries(servingOf(server).watches[table]))
      for (const { link, mode } of watches) {
        const client = linkAt(server, link)?.stream?.client;
        if (!found.has(client)) found.set(client, []);
        found.get(client)?.push({ table, path, isLasting: mode !== 'once', change: null });
      }
  return found;
});

function entriesOnServer({ world, before, step }: LastStep, server: ProcessId, client: ProcessId): readonly Entry[] {
  const entriesIn = (at: World<Service>): readonly Entry[] => {
    const context = serverOf(processOf(at, server));
    return (context && entriesByClient(context).get(client)) ?? [];
  };
  const hasFired = ({ path, isLasting }: Entry): boolean =>
    !isLasting && reached(step, 'watchFired').some((facts) => facts.client === client && facts.path === path);
  return withChanges(entriesIn(world), entriesIn(before), (entry) => (hasFired(entry) ? 'fired' : 'dropped'));
}

function inClientOf({ before, step }: LastStep, process: Process<Service>, client: ClientContext): InClient {
  const earlier = clientOf(processOf(before, process.id)) ?? client;
  const own = step && actorOf(step) === process.id ? step : undefined;
  const called = reached(own, 'notified').at(-1);
  const [running = called && eventOf({ ...called, type: called.event }), ...waiting] =
    client.waitingEvents.map(eventOf);
  const end = own && messageOf(own)?.type === 'EVENT' ? 'usedUp' : 'dropped';
  return {
    entries: withChanges(entriesOf(client), entriesOf(earlier), () => end),
    waiting,
    running: running ?? null,
    busyUntil: process.status === 'up' ? (process.timers.callback?.due ?? null) : null,
    changed: called ? 'running' : client.waitingEvents.length > earlier.waitingEvents.length ? 'waiting' : null,
  };
}

const eventOf = ({ type, state, path }: Partial<Record<keyof ClientEvent, unknown>>): WatchEvent => ({
  type: String(type === 'None' ? state : type),
  path: String(path ?? ''),
});

const entriesOf = (client: ClientContext): readonly Entry[] =>
  watchKinds.flatMap((table) => {
    const isLasting = table === 'persistent' || table === 'recursive';
    return watchedPaths(client, table).map((path) => ({ table, path, isLasting, change: null }));
  });

const reached = (step: Step<Service> | undefined, milestone: Service['milestone']): readonly Facts[] =>
  step?.effects.flatMap((effect) =>
    effect.type === 'reach' && effect.milestone === milestone ? [effect.facts] : [],
  ) ?? [];

/** What has changed comes first, so that a folded table still shows it. */
function withChanges(
  now: readonly Entry[],
  before: readonly Entry[],
  endOf: (entry: Entry) => Entry['change'],
): readonly Entry[] {
  if (now === before || now.length + before.length === 0) return now;
  const keyOf = ({ table, path }: Entry): string => table + path;
  const [has, had] = [new Set(now.map(keyOf)), new Set(before.map(keyOf))];
  return [
    ...before.filter((entry) => !has.has(keyOf(entry))).map((entry) => ({ ...entry, change: endOf(entry) })),
    ...now.filter((entry) => !had.has(keyOf(entry))).map((entry): Entry => ({ ...entry, change: 'set' })),
    ...now.filter((entry) => had.has(keyOf(entry))),
  ];
}
