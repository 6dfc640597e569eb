import type { Acl, Data, Stat } from '../../zookeeper/model/data/data-tree';
import type { ErrorCode } from '../../zookeeper/model/data/errors';
import type { Zxid } from '../../zookeeper/model/zxid';

/** What a client asks of its server (ZooDefs.OpCode). A `version` of -1 matches any version. */
export type Call = Write | Read | Setting | { readonly type: 'sync'; readonly path: string };

/** A call that takes a zxid, even if it fails. */
export type Write =
  | Change
  | { readonly type: 'multi'; readonly parts: readonly Change[] }
  | { readonly type: 'setACL'; readonly path: string; readonly acl: Acl; readonly version: number }
  | { readonly type: 'createSession'; readonly timeout: number }
  | { readonly type: 'closeSession' }
  /** Only a leader asks for this. */
  | { readonly type: 'deleteContainer'; readonly path: string }
  | Reconfig;

/** What a `multi` can contain. */
export type Change =
  | Create
  | { readonly type: 'setData'; readonly path: string; readonly data: Data; readonly version: number }
  | { readonly type: 'delete'; readonly path: string; readonly version: number }
  | { readonly type: 'check'; readonly path: string; readonly version: number };

export interface Create {
  readonly type: 'create';
  readonly path: string;
  readonly data: Data;
  readonly acl: Acl;
  readonly isSequential: boolean;
  /** A number is a time to live in milliseconds. */
  readonly life: 'persistent' | 'ephemeral' | 'container' | number;
}

export interface Member {
  readonly id: number;
  readonly isObserver: boolean;
}
export interface Reconfig {
  readonly type: 'reconfig';
  /** All members, or null to change only some. */
  readonly members: readonly Member[] | null;
  readonly joining: readonly Member[];
  readonly leaving: readonly number[];
  readonly version: number;
}

/** A call that a server answers from its own tree. */
export type Read =
  | { readonly type: 'getData' | 'exists' | 'getChildren'; readonly path: string; readonly watch: boolean }
  | { readonly type: 'getACL' | 'getAllChildrenNumber' | 'getEphemerals'; readonly path: string }
  | { readonly type: 'multiRead'; readonly parts: readonly Read[] }
  | { readonly type: 'whoAmI' | 'ping' };

/** A call that changes only what the server knows about this connection. */
export type Setting =
  | { readonly type: 'addWatch'; readonly path: string; readonly mode: 'persistent' | 'recursive' }
  | { readonly type: 'removeWatches' | 'checkWatches'; readonly path: string; readonly of: 'data' | 'children' | 'any' }
  | {
      readonly type: 'setWatches';
      readonly since: Zxid;
      readonly paths: Readonly<Record<WatchKind, readonly string[]>>;
    }
  | { readonly type: 'auth'; readonly scheme: string; readonly secret: string };

/** The tables in which a client keeps its watches (ZKWatchManager). */
export const watchKinds = ['data', 'exists', 'children', 'persistent', 'recursive'] as const;
export type WatchKind = (typeof watchKinds)[number];

/** A reply. Which fields it has depends on the call. */
export interface Answer {
  readonly error: ErrorCode | null;
  readonly path?: string;
  readonly data?: Data;
  readonly stat?: Stat;
  /** Children, ephemeral znodes or identities. */
  readonly names?: readonly string[];
  readonly acl?: Acl;
  readonly count?: number;
  /** If a `multi` fails, the parts before the failed one have no error, and those after it RUNTIMEINCONSISTENCY. */
  readonly parts?: readonly Answer[];
}

export const done: Answer = { error: null };

export type NodeEventType = 'NodeCreated' | 'NodeDeleted' | 'NodeDataChanged' | 'NodeChildrenChanged';

const writeTypes: ReadonlySet<string> = new Set<Write['type']>([
  ...(['create', 'setData', 'delete', 'check', 'multi', 'setACL'] as const),
  ...(['createSession', 'closeSession', 'deleteContainer', 'reconfig'] as const),
]);
export const isWrite = (call: Call): call is Write => writeTypes.has(call.type);

export const pathOf = (call: Call): string | null => ('path' in call ? call.path : null);

/** The parts of a `multi`, or the call itself. */
export const partsOf = (call: Call): readonly Call[] => ('parts' in call ? call.parts : [call]);

export const createsEphemeral = (call: Call): boolean =>
  partsOf(call).some((part) => part.type === 'create' && part.life === 'ephemeral');
