import type { Input, Output, TaskName } from '../child';

export interface Bench {
  readonly root: string;
  readonly isQuick: boolean;
  readonly folder: string;
  /** A built checkout of another version. */
  readonly against?: string;
  /** The revision of the engine for links, which the other version must open too. */
  readonly revision: number;
  /** Builds the page when a group first needs it, and returns its folder. */
  page(): Promise<string>;
  /** Makes one measurement in a new process. */
  measure<K extends TaskName>(task: K, input: Input<K>): Promise<Output<K>>;
  say(text: string): void;
}
