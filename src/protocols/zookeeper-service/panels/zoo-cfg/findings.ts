import type { Facts } from '../../../../engine/kernel/protocol';

/** A value that ZooKeeper refuses. `line` counts from 1. `expected` is as in the problems of a scenario. */
export interface Mistake {
  readonly line: number;
  readonly found: string;
  readonly expected: string;
}

/** What the editor says about a line, or about the whole file. Its text is `zoo-cfg.note.ID`. */
export interface Note {
  readonly line: number | null;
  readonly id: string;
  readonly values: Facts;
}

/** What the readers of a file have found so far. */
export interface Findings {
  readonly mistakes: Mistake[];
  readonly notes: Note[];
  /** Signs that the file means an ensemble. They are reasons not to start a single server. */
  readonly signs: Note[];
}

export const expectedId = (name: string): string => `zookeeper.service.panel.zoo-cfg.expected.${name}`;
