import type { ProcessId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import type { World } from '../kernel/world';
import type { Era } from './story';

/** The data of a protocol whose servers each have a copy of one tree. */
export interface Znodes<P extends ProtocolTypes = ProtocolTypes> {
  /** All copies, with their changes since `before`. It is the same object while nothing in it changes. */
  treeOf(worlds: { readonly world: World<P>; readonly before: World<P> }): ZnodeTree;
  /** Why a client would not send a request with this path. Null if it would. */
  checkPath(path: string): Sentence | null;
  /** What asks a server for this change. It takes any path. */
  requestFor(change: ZnodeChange): P['request'];
  /** The name of the error in an answer, such as NodeExists. Null after a success. */
  errorIn(result: P['result']): string | null;
}

export interface ZnodeChange {
  readonly verb: 'create' | 'set' | 'delete';
  readonly path: string;
  /** A deletion ignores it. */
  readonly data: string;
}

/** The copies, laid over each other. They can have many thousands of znodes, so a view asks only for those that it shows. */
export interface ZnodeTree {
  readonly servers: readonly TreeServer[];
  /** The server with whose copy the others are compared. */
  readonly reference: TreeServer;
  /** By name, and then the sequential ones by number. Every call returns the same array. */
  childrenOf(path: string): readonly ZnodeChild[];
  znodeAt(path: string): Znode;
  detailOf(path: string, server: ProcessId): ZnodeDetail;
}

export interface TreeServer {
  readonly id: ProcessId;
  readonly name: string;
  /** Then its copy is the one that it would load from its disk. */
  readonly isDown: boolean;
}

export interface ZnodeChild {
  readonly path: string;
  /** The most important thing about it, or about a znode below it. */
  readonly interest: Interest;
}

/** The most important first. The service itself owns the `internal` znodes. One that is `gone` was deleted a few writes ago. */
export const interests = ['lock', 'change', 'difference', 'lastWrite', 'watch', 'plain', 'gone', 'internal'] as const;
export type Interest = (typeof interests)[number];

export interface Znode {
  readonly path: string;
  readonly name: string;
  /** One for each server. */
  readonly copies: readonly ZnodeCopy[];
  /** The copy of the reference. */
  readonly reference: ZnodeCopy;
  readonly notes: readonly ZnodeNote[];
}

export interface ZnodeCopy {
  readonly server: TreeServer;
  /** Null if the server does not have the znode. */
  readonly data: string | null;
  /** That of its last write. */
  readonly era: Era;
  readonly change: 'created' | 'changed' | 'deleted' | null;
  /** How it differs from the reference. Only a server that is not behind has an `other` copy. */
  readonly difference: 'missing' | 'undeleted' | 'older' | 'other' | null;
}

/** What clients have to do with a znode. */
export interface ZnodeNote {
  /** `life` says what will delete it, and `deletion` what has. */
  readonly kind: 'life' | 'lock' | 'deletion' | 'version' | 'acl' | 'watch';
  readonly long: Sentence;
  /** For a narrow row. */
  readonly short: Sentence;
}

export interface ZnodeDetail {
  /** Empty if the znode does not exist. `exact` is the value as the real system prints it. */
  readonly stat: readonly { readonly name: string; readonly value: string; readonly exact?: string }[];
  readonly lists: readonly { readonly title: Sentence; readonly lines: readonly (readonly Sentence[])[] }[];
}
