import type { ProcessId, StepIndex } from './ids';
import type { ProtocolTypes } from './protocol';
import type { Trace } from './trace';
import type { Setup, World } from './world';

/** The console of a protocol, such as zkCli. It has no state: everything that it prints follows from the run. */
export interface Shell<P extends ProtocolTypes> {
  /** The front matter of the run that it opens if the user names none. */
  readonly fields: Readonly<Record<string, unknown>>;
  /** What `version` prints. */
  readonly version: string;
  /** The processes as which the user can type. */
  users(setup: Setup<P>): readonly ProcessId[];
  /** The command of the scenario language that a typed line means. */
  commandFor(line: string, world: World<P>, user: ProcessId): string;
  /** What it prints for a line that reaches no process. Null for any other line. */
  refusal(line: string, world: World<P>): string | null;
  /** The words that can replace the last word of a line. After a space, that word is empty. A finished word ends in a space. */
  completions(line: string, world: World<P>, user: ProcessId): readonly string[];
  screen(trace: Trace<P>, user: ProcessId): Screen;
}

/** What every console answers by itself. */
export const shellWords = ['help', 'history', 'printwatches', 'quit', 'redo', 'version'] as const;

export interface Screen {
  /** In the order of their steps. It includes the other users, so that you see what a command does to them. */
  readonly printed: readonly Printed[];
  readonly prompt: string;
}

export interface Printed {
  readonly step: StepIndex;
  readonly process: ProcessId;
  /** The prompt before a command. Null for output. */
  readonly prompt: string | null;
  readonly text: string;
  /** Whether a watcher has printed it. */
  readonly isEvent?: true;
}
