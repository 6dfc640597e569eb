import type { ProcessId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Seen } from '../kernel/referee';
import type { Setup, World } from '../kernel/world';
import type { Dialect } from './dialect';
import type { Asked, Bounds } from './model';

/** The id of the goal that the user has typed. */
export const reachId = 'reach';

/** The expectations of a protocol that a user can ask the checker to reach. They must read only the processes of a world. */
export interface Reach<P extends ProtocolTypes> extends Pick<Dialect<P>, 'readExpectation'> {
  /** The first words of those about the whole cluster. */
  readonly ofCluster: readonly string[];
  /** The words after the name of a process. These must read no other process. */
  readonly ofProcess: readonly string[];
  /** The words that read what `Model.essence` drops. */
  readonly inessential?: readonly string[];
  /** For a word whose expectation reads the past of a run: whether the disks show this value. */
  readonly fromDisks?: Readonly<Record<string, (world: World<P>, value: string) => boolean>>;
  /**
   * Whether a goal is false and stays so, by the first process that it names. The search does not enter such a situation. `most` has
   * the highest value of each counter. It can rely on all rules.
   */
  isLost?(goal: Wanted, process: Seen<P>, most: Bounds['growth']): boolean;
  /** If a message carries several entries, a follower skips the logs between them. That matters to the goals with these words. */
  readonly batch?: {
    readonly words: readonly string[];
    sizeIn(setup: Setup<P>): number;
    withOneEntry(setup: Setup<P>): Setup<P>;
  };
  /** For a word of a goal: the id of a text with what a No assumes, and no setting changes. */
  readonly assumes?: Readonly<Record<string, string>>;
  /** What gives these goals a chance. `counts` has the counters of the model at the start. */
  needs(goals: readonly Wanted[], setup: Setup<P>, counts: Bounds['growth']): Needs<P>;
}

export interface Needs<P extends ProtocolTypes> {
  /** By default, those of the model. */
  readonly requests?: readonly Asked<P>[];
  readonly bounds: Partial<Pick<Bounds, 'crashes' | 'restarts' | 'growth'>>;
}

/** An expectation such as `S2 log 1 1 2`, in its parts. */
export interface Wanted {
  /** As a scenario has it after `expect`. */
  readonly text: string;
  readonly words: readonly string[];
  /** Null if it is about the whole cluster. */
  readonly process: ProcessId | null;
  /** What it asks about, in lower case: `log`. */
  readonly word: string;
  readonly rest: readonly string[];
  /** All processes that it names. */
  readonly named: readonly ProcessId[];
}
