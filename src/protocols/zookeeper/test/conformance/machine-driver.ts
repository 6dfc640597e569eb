import { connectionId, type ProcessId, processId } from '../../../../engine/kernel/ids';
import type { ProcessEvent } from '../../../../engine/kernel/protocol';
import type { Setup } from '../../../../engine/kernel/world';
import { readSetup } from '../../explain/dialect/setup-reader';
import { emptyStable } from '../../model/data/database';
import type { Notification, Packet, Vote, ZooKeeperMessage } from '../../model/messages';
import { zookeeper } from '../../model/protocol';
import type {
  ServerContext,
  ServerSnapshot,
  Stable,
  ZooKeeper,
  ZooKeeperConfig,
  ZooKeeperTimer,
} from '../../model/state';
import type { ZooKeeperEffect } from '../../model/turn';
import { noZxid, shortZxid } from '../../model/zxid';

/** A single server. The test controls its network and its disk. */
export interface Driven {
  readonly state: ServerSnapshot;
  /** The messages since the last `look`. */
  readonly sent: readonly { readonly to: ProcessId; readonly message: ZooKeeperMessage }[];
  /** The number of its attempts to connect to a leader. */
  readonly dials: number;
  /** The timers that it has started since the last `look`, with their durations in milliseconds. */
  readonly timers: readonly { readonly timer: string; readonly span: number }[];
  readonly disk: Stable;
  /** The state that the disk has not written yet. */
  readonly unwritten: Stable | null;
}

type Fields = Readonly<Record<string, unknown>>;

function setupOf(fields: Fields): Setup<ZooKeeper> {
  const read = readSetup(fields);
  if (!read.ok) throw new Error(`a setup can be read: ${JSON.stringify(read.problems)}`);
  return read.value;
}

/** Reads a configuration in the form that scenarios use. */
export const configOf = (fields: Fields): ZooKeeperConfig => setupOf(fields).config;

/** Reads the disk of a server in the form that scenarios use. */
export const stableOf = (fields: Fields, sid: number): Stable =>
  setupOf(fields).processes.find(({ id }) => id === sid)?.stable ?? emptyStable;

interface Start {
  readonly sid: number;
  readonly config: ZooKeeperConfig;
  readonly stable?: Stable;
}

export function boot({ sid, config, stable = emptyStable }: Start): Driven {
  const kind = config.voters.includes(processId(sid)) ? 'participant' : 'observer';
  const [state, effects] = zookeeper.boot({ self: processId(sid), kind, config, rulesOff: [], stable });
  return after({ state, sent: [], dials: 0, timers: [], disk: stable, unwritten: null }, state, effects);
}

/** Gives an event to the server. */
export function hand(server: Driven, event: ProcessEvent<ZooKeeper>): Driven {
  const [state, effects] = zookeeper.step(server.state, event);
  return after(server, state, effects);
}

function after(server: Driven, state: ServerSnapshot, effects: readonly ZooKeeperEffect[]): Driven {
  const sent = effects.flatMap((effect) =>
    effect.type === 'send' ? [{ to: effect.to, message: effect.message }] : [],
  );
  const dials = effects.filter((effect) => effect.type === 'dial' && effect.channel === 'quorum').length;
  const timers = effects.flatMap((effect) =>
    effect.type === 'startTimer' ? [{ timer: effect.timer, span: effect.between[0] / 1000 }] : [],
  );
  const asked = effects.findLast((effect) => effect.type === 'persist')?.stable ?? server.unwritten;
  const seen = { sent: [...server.sent, ...sent], timers: [...server.timers, ...timers], dials: server.dials + dials };
  return { ...server, ...seen, state, unwritten: asked };
}

export const ring = (server: Driven, timer: ZooKeeperTimer): Driven => hand(server, { kind: 'timer', timer });

/** The disk completes all writes. */
export function flush(server: Driven): Driven {
  const { unwritten } = server;
  if (unwritten === null) return server;
  return flush(hand({ ...server, disk: unwritten, unwritten: null }, { kind: 'synced', stable: unwritten }));
}

/** Forgets all earlier messages and timers. */
export const look = (server: Driven): Driven => ({ ...server, sent: [], timers: [] });

export const contextOf = (server: Driven): ServerContext => server.state.context;
export const roleOf = (server: Driven): string => Object.keys(server.state.value)[0] ?? 'none';

type NotificationOf = Partial<Notification> & { readonly leader: ProcessId };

/** Delivers a notification. The default is a vote from round 1 of a new ensemble. */
export function notify(server: Driven, from: number, part: NotificationOf): Driven {
  const fresh: Vote = { leader: part.leader, zxid: noZxid, electionEpoch: 1, peerEpoch: 0 };
  const message: Notification = { type: 'NOTIFICATION', state: 'LOOKING', ...fresh, ...part };
  return hand(server, { kind: 'message', from: processId(from), connection: electionConnection, message });
}

const electionConnection = connectionId(1);
const quorumConnection = (sid: number) => connectionId(100 + sid);

/** Elects the server with the votes of others. */
export function elect(server: Driven, voters: readonly number[]): Driven {
  const { proposal } = contextOf(server).election;
  const voted = voters.reduce((so, sid) => notify(so, sid, proposal), server);
  return look(ring(voted, 'finalize'));
}

/** Elects another server, which this one then follows. */
export function follow(server: Driven, leader: number, voters: readonly number[]): Driven {
  const vote = { ...contextOf(server).election.proposal, leader: processId(leader), peerEpoch: 100 };
  const voted = voters.reduce((so, sid) => notify(so, sid, vote), server);
  return ring(look(voted), 'finalize');
}

/** Opens a quorum connection between the server and a peer. */
export const connect = (server: Driven, peer: number, dialled: boolean): Driven =>
  hand(server, {
    kind: 'connection',
    type: 'connected',
    peer: processId(peer),
    channel: 'quorum',
    connection: quorumConnection(peer),
    dialled,
  });

export const disconnect = (server: Driven, peer: number): Driven =>
  hand(server, {
    kind: 'connection',
    type: 'disconnected',
    peer: processId(peer),
    channel: 'quorum',
    connection: quorumConnection(peer),
  });

/** Delivers a packet over the quorum connection. */
export const deliver = (server: Driven, from: number, message: Packet): Driven =>
  hand(server, {
    kind: 'message',
    from: processId(from),
    connection: quorumConnection(from),
    message,
  } as ProcessEvent<ZooKeeper>);

/** The packets since the last `look`, with their type, their zxid and the epoch of an ACKEPOCH. */
export const packets = ({ sent }: Driven): readonly string[] =>
  sent.flatMap(({ message }) => {
    if (message.type === 'NOTIFICATION') return [];
    const epoch = message.type === 'ACKEPOCH' ? [`epoch ${message.currentEpoch}`] : [];
    return [[message.type, shortZxid(message.zxid), ...epoch].join(' ')];
  });
