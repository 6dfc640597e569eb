import type { ProtocolTypes } from './protocol';
import type { Setup } from './world';

/** What − and + do to a cluster of a protocol. */
export interface Sizing<P extends ProtocolTypes> {
  sizeOf(setup: Setup<P>): ClusterSize;
  /** What another size takes over from a setup, as `Dialect.writeSetup` has written it. */
  resized(written: Readonly<Record<string, unknown>>): Resized;
}

export interface ClusterSize {
  /** The key of the front matter that has the count. */
  readonly of: 'servers' | 'acceptors' | 'participants';
  readonly count: number;
}

export interface Resized {
  /** The variant and the other roles, but nothing that depends on the size or can keep a cluster from working. */
  readonly fields: { readonly config?: object; readonly [key: string]: unknown };
  /** The processes that start once the others are at rest. */
  readonly joiners?: readonly string[];
  /** A command that succeeds at every size. */
  readonly request: string;
}
