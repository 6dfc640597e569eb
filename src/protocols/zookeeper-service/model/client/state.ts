import type { ConnectionId, ProcessId, RequestId } from '../../../../engine/kernel/ids';
import type { PersistentMap } from '../../../../engine/kernel/persistent-map';
import type { Facts, RuleId } from '../../../../engine/kernel/protocol';
import type { Vector } from '../../../../engine/kernel/vector';
import type { Turn } from '../../../shared/turn';
import type { Zxid } from '../../../zookeeper/model/zxid';
import type { Answer, Call, NodeEventType, WatchKind } from '../calls';
import type { Running } from '../recipes/program';
import type { ServiceRule } from '../rules';
import type { Command, Task } from '../shell/commands';
import type { ClientOptions, Service, ServiceConfig } from '../state';

/** Everything that a client knows (ZooKeeper, ClientCnxn). It has no disk. */
export interface ClientContext {
  readonly options: ClientOptions;
  readonly config: ServiceConfig;
  readonly rulesOff: readonly RuleId[];
  /** Its servers, the position of the one that it has tried last, and of the one that has worked last (StaticHostProvider). */
  readonly hosts: readonly ProcessId[];
  readonly tried: number;
  readonly worked: number;
  /** How long it waits before its next attempt, in milliseconds, and with whom. Null means the usual way. */
  readonly nextAttempt: { readonly after: number; readonly server: ProcessId | null } | null;
  readonly server: ProcessId | null;
  readonly connection: ConnectionId | null;
  readonly session: string | null;
  /** Whether it knows the password that the server has sent with its session. */
  readonly hasPassword: boolean;
  /** The negotiated timeout, or before that the one that it asks for. */
  readonly timeout: number;
  /** The newest zxid in any reply. It does not go on with a server that is behind this. */
  readonly lastZxid: Zxid;
  /** What it has reached so far. Only a session from a server that can write is known to the others. */
  readonly reached: 'nothing' | 'readOnly' | 'readWrite';
  /** The last state that it has told its watcher. */
  readonly state: KeeperState;
  readonly nextXid: number;
  /** SendThread: the calls that wait for a connection, and those that wait for their reply. */
  readonly outgoing: readonly Packet[];
  readonly pending: readonly Packet[];
  /** EventThread: the events that wait for the watcher. It is busy with the first. */
  readonly waitingEvents: readonly ClientEvent[];
  /** Its watches by their path on the server, with the zxid at which it has set them. */
  readonly watches: Readonly<Record<WatchKind, PersistentMap<Zxid>>>;
  /** It proves these again on each new connection. */
  readonly secrets: readonly Extract<Call, { readonly type: 'auth' }>[];
  readonly jobs: readonly Job[];
  readonly nextJob: number;
  /** The version of each znode that its listener has seen last. */
  readonly heard: PersistentMap<number>;
  readonly program: Running | null;
  /** Where the chart must go next. Its guards read this. */
  readonly wish: Wish | null;
  /** The pause before it next asks whether a server can write, in milliseconds, and how often it has asked. */
  readonly probe: { readonly pause: number; readonly count: number };
}

export type Wish =
  Extract<Command, { readonly type: 'connect' | 'reconnect' }> | { readonly type: 'closed' | 'authFailed' };

/** Watcher.Event.KeeperState. */
export type KeeperState = 'Disconnected' | 'SyncConnected' | 'ConnectedReadOnly' | 'Expired' | 'AuthFailed' | 'Closed';

/** What the watcher of a client receives (WatchedEvent). `None` is a change of the state. */
export interface ClientEvent {
  readonly type: NodeEventType | 'None' | `${'Data' | 'Child' | 'Persistent'}WatchRemoved`;
  readonly state: KeeperState;
  readonly path: string | null;
  readonly zxid: Zxid;
}

/** A call on its way. Its paths include the chroot. */
export interface Packet {
  readonly xid: number;
  readonly call: Call;
  /** Null for what the client sends by itself after it has connected. */
  readonly job: number | null;
  readonly request: RequestId;
}

/** A command that has no result yet. */
export interface Job {
  readonly id: number;
  readonly by: RequestId | 'recipe' | 'listener';
  readonly command: Task;
  /** The answers to the calls that it has made together, for each such round. */
  readonly rounds: readonly (readonly Answer[])[];
  readonly answers: Vector<Answer>;
  readonly calls: number;
}

export interface ClientSnapshot {
  readonly value: ClientPlace;
  readonly context: ClientContext;
}
export type ClientPlace =
  | { readonly connecting: 'waiting' | 'dialling' | 'handshake' }
  | { readonly connected: 'readWrite' | 'readOnly' }
  | { readonly ended: 'closed' | 'expired' | 'authFailed' };

export type ClientTurn = Turn<Service, ClientContext>;

export const because = (turn: ClientTurn, rule: ServiceRule, facts: Facts): void =>
  void turn.effects.push({ type: 'because', rule, facts });

export const isConnected = ({ state }: ClientContext): boolean =>
  state === 'SyncConnected' || state === 'ConnectedReadOnly';
export const hasEnded = (context: ClientContext): boolean => context.state !== 'Disconnected' && !isConnected(context);
