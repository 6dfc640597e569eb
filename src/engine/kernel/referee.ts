import type { ProcessId } from './ids';
import type { Effect, Facts, Invariant, ProcessEvent, ProtocolTypes } from './protocol';
import type { Setup, World } from './world';

/** A process without its timers, connections and clock. */
export interface Seen<P extends ProtocolTypes> {
  readonly id: ProcessId;
  /** Null: it is down. */
  readonly state: P['state'] | null;
  readonly disk: P['stable'];
}

/** One step of one process. */
export interface Move<P extends ProtocolTypes> {
  readonly before: Seen<P>;
  readonly after: Seen<P>;
  /** Null for a start, a crash or a request. */
  readonly event: ProcessEvent<P> | null;
  readonly effects: readonly Effect<P>[];
}

/** All that a referee has to judge a deed. */
export interface Scene<P extends ProtocolTypes, Sight> {
  /** The process that has done it. It is also among `sights`. */
  readonly own: Sight;
  readonly sights: readonly Sight[];
  readonly setup: Setup<P>;
  /** Of their instants, only one thing counts: whether a request had its answer before another began. */
  readonly requests: World<P>['requests'];
}

export type Report = (invariant: string, facts: Facts) => void;

/**
 * The invariants of a protocol, as pure functions of plain values. The page calls them for every step, and the checker once for each
 * argument. They can read nothing else, so the two always agree.
 */
export interface Referee<P extends ProtocolTypes, Memory = unknown, Sight = unknown, Deed = unknown> {
  readonly invariants: readonly Invariant[];
  /** Whether `judge` reads the answers to requests. Otherwise the checker forgets them. */
  readonly readsAnswers?: true;
  /** The memory of a process before its first start. A memory survives crashes and lost disks, and names no process. */
  first(disk: P['stable']): Memory;
  /** The next memory of this process, and what it has done that could break an invariant. */
  remember(memory: Memory, move: Move<P>): readonly [Memory, Deed | null];
  see(process: Seen<P>, memory: Memory): Sight;
  judge(deed: Deed, scene: Scene<P, Sight>, report: Report): void;
}

/** The ghost of an auditor that is made from a referee. */
export interface Remembered {
  /** By the position of the process. */
  readonly memories: readonly unknown[];
  /** The invariants that are broken already. */
  readonly broken: readonly string[];
}
