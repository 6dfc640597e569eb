import { type ConnectionId, milliseconds, type ProcessId, type RequestId } from '../../../../engine/kernel/ids';
import { mapDelete, mapEntries, mapGet, mapSet, type PersistentMap } from '../../../../engine/kernel/persistent-map';
import type { Facts } from '../../../../engine/kernel/protocol';
import type { DataTree } from '../../../zookeeper/model/data/data-tree';
import { learnerOf } from '../../../zookeeper/model/learner-role';
import type { ServerContext, Stable } from '../../../zookeeper/model/state';
import { own, type Turn, type ZooKeeperEffect } from '../../../zookeeper/model/turn';
import type { Zxid } from '../../../zookeeper/model/zxid';
import type { Call } from '../calls';
import type { ServiceRule } from '../rules';
import type {
  Asker,
  Identity,
  Members,
  ServerTimer,
  Service,
  ServiceConfig,
  ServiceEffect,
  ServiceMessage,
  ServicePacket,
} from '../state';

/** What a server knows about its clients. It forgets most of it when it stops serving. */
export interface Serving {
  readonly mode: 'none' | 'readWrite' | 'readOnly';
  /** When it booted or last began to serve, in milliseconds. */
  readonly since: number;
  readonly links: PersistentMap<Link>;
  /** Who watches the data of each path, and who its children (DataTree.dataWatches, childWatches). */
  readonly watches: Readonly<Record<WatchTable, PersistentMap<readonly Watch[]>>>;
  /** The sessions whose end this server decides: its local ones, and on the leader all global ones (SessionTrackerImpl). */
  readonly tracked: PersistentMap<Tracked>;
  /** The sessions that a learner has heard from since the last ping of its leader (touchTable). */
  readonly touched: readonly string[];
  /** How many sessions it has created. */
  readonly created: number;
  /** The leader's tree with all its open proposals (outstandingChanges). Null if there are none. */
  readonly ahead: DataTree | null;
  /** The `sync` calls that wait for a commit (Leader.pendingSyncs). */
  readonly syncs: readonly { readonly after: Zxid; readonly asker: Asker }[];
  readonly traffic: Traffic;
  /** By their names in `mntr`. */
  readonly counters: Readonly<Record<string, number>>;
  readonly snapshot: FuzzySnapshot | null;
  readonly members: Members;
  /** The members of a reconfiguration that is in its log and not committed (lastSeenQuorumVerifier). */
  readonly nextMembers: Members | null;
  /** The leader that a reconfiguration has named. The server follows it without an election. */
  readonly designated: ProcessId | null;
  /** Without the rule `event-before-reply`: the events that it has not sent yet. */
  readonly lateEvents: readonly ServiceEffect[];
}

/** A connection from a client (ServerCnxn). A request that the user gives to a server itself has one without a stream. */
export interface Link {
  readonly key: string;
  readonly stream: { readonly client: ProcessId; readonly connection: ConnectionId } | null;
  readonly session: string | null;
  readonly timeout: number;
  /** Whether the server has accepted its session. */
  readonly isOpen: boolean;
  readonly openedAt: number;
  readonly ids: readonly Identity[];
  /** Its calls without an answer, oldest first (CommitProcessor.pendingRequests). */
  readonly queue: readonly Queued[];
  readonly traffic: Traffic;
  /** It stays in the list of data watchers after its last watch has fired (WatchManager.watch2Paths). */
  readonly hasWatched: boolean;
}

export interface Queued {
  readonly xid: number;
  readonly call: Call;
  readonly request: RequestId;
  readonly at: number;
  /** Whether it waits for the leader. */
  readonly isForwarded: boolean;
}

/** What the four-letter words report (ServerStats). */
export interface Traffic {
  readonly received: number;
  readonly sent: number;
  readonly latency: { readonly least: number; readonly most: number; readonly sum: number; readonly count: number };
  readonly last: (Queued & { readonly zxid: Zxid; readonly answeredAt: number }) | null;
}
export const noTraffic: Traffic = {
  received: 0,
  sent: 0,
  latency: { least: 0, most: 0, sum: 0, count: 0 },
  last: null,
};

export type WatchTable = 'data' | 'children';
export interface Watch {
  readonly link: string;
  readonly mode: 'once' | 'persistent' | 'recursive';
}

export interface Tracked {
  readonly timeout: number;
  readonly heardAt: number;
  readonly expiresAt: number;
  /** The server through which it may write. A new leader does not know it yet. */
  readonly owner: ProcessId | null;
  readonly isLocal: boolean;
  readonly isClosing: boolean;
}

/** A snapshot that is being written, and the znodes that it still has to visit. */
export type FuzzySnapshot = Stable['snapshot'] & { readonly toVisit: readonly string[] };

/** A step of a server with clients. `now` is its clock in milliseconds. */
export interface ServerTurn extends Turn {
  readonly now: number;
}

// The agreement knows nothing about clients, so its types lack them. These three functions are the only bridge.
export const servingOf = ({ service }: ServerContext): Serving => service as Serving;
export const configOf = ({ config }: ServerContext): ServiceConfig => config as ServiceConfig;
export const effectsOf = (turn: { readonly effects: readonly ZooKeeperEffect[] }): ServiceEffect[] =>
  turn.effects as unknown as ServiceEffect[];

export function serve(turn: Turn, change: Partial<Serving>): void {
  own(turn).service = { ...servingOf(turn.context), ...change };
}

export const emit = (turn: Turn, effect: ServiceEffect): void => void effectsOf(turn).push(effect);
export const because = (turn: Turn, rule: ServiceRule, facts: Facts): void =>
  emit(turn, { type: 'because', rule, facts });
export const reach = (turn: Turn, milestone: Service['milestone'], facts: Facts): void =>
  emit(turn, { type: 'reach', milestone, facts });
export const startTimer = (turn: Turn, timer: ServerTimer, span: number): void =>
  emit(turn, { type: 'startTimer', timer, between: [milliseconds(span), milliseconds(span)] });
export const stopTimer = (turn: Turn, timer: ServerTimer): void => emit(turn, { type: 'stopTimer', timer });

export const leads = ({ context }: Turn): boolean => context.role?.type === 'leader';

export function tellLeader(turn: Turn, message: ServicePacket): void {
  const { leader, connection } = learnerOf(turn.context);
  if (connection !== null) emit(turn, { type: 'send', to: leader, connection, message });
}

export const linkAt = (context: ServerContext, key: string | number | null): Link | undefined =>
  key === null ? undefined : mapGet(servingOf(context).links, String(key));
export const linksOf = (context: ServerContext): readonly Link[] =>
  Array.from(mapEntries(servingOf(context).links), ([, link]) => link);

export function putLink(turn: Turn, link: Link): void {
  serve(turn, { links: mapSet(servingOf(turn.context).links, link.key, link) });
}
export function forgetLink(turn: Turn, key: string): void {
  serve(turn, { links: mapDelete(servingOf(turn.context).links, key) });
}

/** Changes the statistics of a connection and of the whole server. */
export function count(turn: Turn, link: Link, change: (traffic: Traffic) => Traffic): Link {
  const { links, traffic } = servingOf(turn.context);
  const counted = { ...link, traffic: change(link.traffic) };
  serve(turn, { links: mapSet(links, link.key, counted), traffic: change(traffic) });
  return counted;
}
export const oneReceived = (traffic: Traffic): Traffic => ({ ...traffic, received: traffic.received + 1 });
export const oneSent = (traffic: Traffic): Traffic => ({ ...traffic, sent: traffic.sent + 1 });

export function tellClient(turn: Turn, { stream }: Link, message: ServiceMessage): void {
  if (stream !== null) emit(turn, { type: 'send', to: stream.client, connection: stream.connection, message });
}
