import type { Readable, Writable } from 'node:stream';

/** The result of a command: standard output, standard error and exit status. */
export interface Answer {
  readonly status: 0 | 1 | 2 | 3;
  readonly output: Iterable<string>;
  readonly errors: readonly string[];
  /** The files that the command has read although no argument names them. `--output` must not replace them. */
  readonly otherInputs?: readonly string[];
}

/** For the commands that read or write before they answer. */
export interface Terminal {
  readonly input: Readable & { readonly isTTY?: boolean };
  readonly output: Writable;
  readonly errors: Writable & { readonly isTTY?: boolean };
}
