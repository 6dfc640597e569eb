import type { Registry } from '../runs/registry';
import type { Parts } from '../scenario/parts';

/** A shipped scenario as one release had it. `npm run archive` writes these into `archive/scenarios.json` of its protocol. */
export interface Edition {
  readonly id: string;
  readonly revision: number;
  /** The checksum by which links and saved runs of that release name it. */
  readonly checksum: string;
  /** The checksum of its setup, and the fingerprint of its run. Any text that gives both can stand for it. */
  readonly setup: string;
  readonly run: string;
  /** Its file in `archive/scenarios`, without the ending. Absent while today's text can stand for it. */
  readonly text?: string;
}

/** All editions, oldest first, and their texts by name. */
export interface Archive {
  readonly editions: readonly Edition[];
  readonly texts: Readonly<Record<string, Parts>>;
}

/** What links can refer to. The page loads the archive only for a link that today's scenarios do not explain. */
export interface Known extends Registry {
  readonly archive?: Archive;
}
