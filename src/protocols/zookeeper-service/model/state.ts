import type { ConnectionId, ProcessId, RequestId } from '../../../engine/kernel/ids';
import type { Effect } from '../../../engine/kernel/protocol';
import type { Acl, Data } from '../../zookeeper/model/data/data-tree';
import type { ErrorCode } from '../../zookeeper/model/data/errors';
import type { Origin, Transaction, ZooKeeperMessage } from '../../zookeeper/model/messages';
import type { ServerSnapshot, Stable, ZooKeeper, ZooKeeperConfig } from '../../zookeeper/model/state';
import type { Zxid } from '../../zookeeper/model/zxid';
import type { Answer, Call, NodeEventType, Write } from './calls';
import type { ClientSnapshot } from './client/state';

/** zoo.cfg and the system properties that concern clients. Times are in milliseconds. */
export interface ServiceConfig extends ZooKeeperConfig {
  /** Servers that are not members at first. `reconfig` can add them. */
  readonly spares: readonly ProcessId[];
  readonly minSessionTimeout: number;
  readonly maxSessionTimeout: number;
  /** The most connections from one address. 0 means no limit. */
  readonly maxClientCnxns: number;
  /** The largest packet in bytes (jute.maxbuffer). */
  readonly maxBuffer: number;
  /** How often the leader looks for containers and TTL znodes to delete. */
  readonly checkInterval: number;
  readonly superDigest: string | null;
  /** The four-letter words that a server answers. Null for all. */
  readonly whitelist: readonly string[] | null;
  readonly features: Readonly<Record<Feature, boolean>>;
  readonly clients: readonly ClientOptions[];
  /** The znodes that exist before the first transaction. */
  readonly znodes: readonly FirstZnode[];
  /** The recipes that the scenario defines, as lines. */
  readonly programs: Readonly<Record<string, readonly string[]>>;
}

/** What zoo.cfg can turn on or off, with ZooKeeper's defaults. */
export const defaultFeatures = {
  ...{ standaloneEnabled: true, leaderServes: true, reconfigEnabled: false, readOnlyMode: false },
  ...{ localSessionsEnabled: false, localSessionsUpgradingEnabled: false },
  ...{ extendedTypesEnabled: false, enforceQuota: false, skipACL: false, enableEagerACLCheck: false },
};
export type Feature = keyof typeof defaultFeatures;

export interface ClientOptions {
  readonly id: ProcessId;
  readonly name: string;
  readonly servers: readonly ProcessId[];
  readonly shuffle: boolean;
  /** Only a client that waits for an act to start it has this. */
  readonly start?: 'later';
  /** The session timeout that it asks for. */
  readonly timeout: number;
  /** Empty without a chroot. */
  readonly chroot: string;
  readonly ip: string;
  /** The subject of its TLS certificate. */
  readonly certificate: string | null;
  readonly readOnly: boolean;
  /** Whether it skips the checks of the Java client, and sends whatever it is told to. */
  readonly raw: boolean;
  /** It stands for the storage that a lock protects. Only the story reads this. */
  readonly role?: 'store';
  /** How long each call of a watcher takes. */
  readonly callbacks: number;
  /** The library that sets a watch again after it has fired. */
  readonly listeners: 'none' | 'zkclient' | 'curator';
}

export interface FirstZnode {
  readonly path: string;
  readonly data: string;
  readonly acl: Acl | null;
  /** The number of children, which are named `n-0000000000` and so on. */
  readonly children: number;
}

/** The members after a reconfiguration. `version` is its zxid. */
export interface Members {
  readonly version: Zxid;
  readonly voters: readonly ProcessId[];
  readonly observers: readonly ProcessId[];
}

/** A disk. `members` is the dynamic configuration file, which exists only with `reconfigEnabled`. */
export interface ServiceStable extends Stable {
  readonly members?: Members;
}

/** Who a client has proved to be. */
export interface Identity {
  readonly scheme: string;
  readonly id: string;
}

/** Who has asked for a transaction. `session` is null for the leader itself, and for a request without a client. */
export interface Asker extends Origin {
  readonly session: string | null;
  readonly client: ProcessId | null;
  /** The key of the connection on its server. */
  readonly link: string | null;
  readonly xid: number;
  readonly call: Write['type'] | 'sync';
}

export const askerOf = ({ origin }: Transaction): Asker | null =>
  origin !== null && 'session' in origin ? (origin as Asker) : null;

/** The origin has this in place of a request if no user has asked. */
export const noRequest = -1 as RequestId;

/** Messages between a client and its server. */
export type ClientMessage =
  | {
      readonly type: 'CONNECT';
      readonly lastZxid: Zxid;
      readonly timeout: number;
      readonly session: string | null;
      readonly readOnly: boolean;
      /** A real packet has 16 bytes, which any server can compute from the session id. */
      readonly hasWrongPassword?: true;
    }
  /** A timeout of 0 means that the session has expired. */
  | { readonly type: 'SESSION'; readonly session: string | null; readonly timeout: number; readonly readOnly: boolean }
  /** `request` is not in a real packet. The page needs it to follow a request. */
  | { readonly type: 'CALL'; readonly xid: number; readonly call: Call; readonly request: RequestId }
  | { readonly type: 'REPLY'; readonly xid: number; readonly zxid: Zxid; readonly answer: Answer }
  /** The zxid is -1 if the server has found the change when the client set its watches again. */
  | { readonly type: 'EVENT'; readonly event: NodeEventType; readonly path: string; readonly zxid: Zxid }
  /** Whether a server can write, and its answer. */
  | { readonly type: 'ISRO'; readonly answer: string | null };

/** What a leader and its learners send each other only because of clients. */
export type ServicePacket =
  | {
      readonly type: 'REQUEST';
      readonly zxid: Zxid;
      readonly call: Write | Extract<Call, { readonly type: 'sync' }>;
      readonly asker: Asker;
      readonly ids: readonly Identity[];
      /** An error that the learner has found. It still takes a zxid. */
      readonly error: ErrorCode | null;
    }
  /** A learner answers with the sessions that it has heard from. A client and its server send it without them. */
  | { readonly type: 'PING'; readonly zxid: Zxid; readonly touched?: readonly string[] }
  | { readonly type: 'SYNC'; readonly zxid: Zxid; readonly asker: Asker }
  | {
      readonly type: 'REVALIDATE';
      readonly session: string;
      readonly timeout: number;
      readonly isValid: boolean | null;
    }
  | { readonly type: 'COMMITANDACTIVATE'; readonly zxid: Zxid; readonly designated: ProcessId }
  | {
      readonly type: 'INFORMANDACTIVATE';
      readonly zxid: Zxid;
      readonly txn: Transaction;
      readonly designated: ProcessId;
    };

/** A real leader sends its members with NEWLEADER. */
type WithMembers = Extract<ZooKeeperMessage, { readonly type: 'NOTIFICATION' | 'UPTODATE' }>;

export type ServiceMessage =
  | Exclude<ZooKeeperMessage, { readonly type: 'REQUEST' | 'PING' | WithMembers['type'] }>
  | (WithMembers & { readonly members?: Members })
  | ServicePacket
  | ClientMessage;

/** The arrival of a message. */
export interface Arrived<T extends ServiceMessage['type']> {
  readonly from: ProcessId;
  readonly connection: ConnectionId | null;
  readonly message: Extract<ServiceMessage, { readonly type: T }>;
}

/** A command as the user types it, without quotes. */
export interface ServiceRequest {
  readonly words: readonly string[];
}

export interface ServiceResult {
  /** An error of ZooKeeper. A command that the client refuses itself has BADARGUMENTS. */
  readonly error: ErrorCode | null;
  /** The zxid in the header of the last reply. Null if no server has answered. */
  readonly zxid: Zxid | null;
  /** The path of a new znode, the data, the children or a number. */
  readonly value: Data;
  readonly answer: Answer | null;
  /** What zkCli prints. */
  readonly output: string;
}

export const serviceMilestones = [
  ...(['sessionOpened', 'sessionMoved', 'sessionExpired', 'sessionClosed', 'clientRefused'] as const),
  ...(['watchFired', 'znodeReaped', 'readOnly', 'snapshotTaken', 'reconfigured'] as const),
  ...(['connected', 'disconnected', 'expired', 'authFailed', 'replied', 'notified', 'missed'] as const),
  ...(['holds', 'released', 'shows', 'ended'] as const),
] as const;

export type ServerTimer = 'readOnly' | 'containers' | 'snapshot' | 'lateEvents' | `session.${string}`;
export type ClientTimer = 'reconnect' | 'connectTimeout' | 'ping' | 'readTimeout' | 'callback' | 'sleep' | 'probe';

/** The types of ZooKeeper with clients for the kernel. */
export interface Service {
  state: ServerSnapshot | ClientSnapshot;
  stable: ServiceStable;
  message: ServiceMessage;
  timer: ZooKeeper['timer'] | ServerTimer | ClientTimer;
  request: ServiceRequest;
  result: ServiceResult;
  milestone: ZooKeeper['milestone'] | (typeof serviceMilestones)[number];
  channel: ZooKeeper['channel'] | 'client';
  config: ServiceConfig;
  kind: ZooKeeper['kind'] | 'client';
}

export type ServiceEffect = Effect<Service>;
