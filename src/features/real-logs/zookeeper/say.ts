import type { Position } from '../model/account';
import { sayerOf } from '../model/sentences';
import { isNamed } from '../model/system';

export const catalogue = 'zookeeper-logs';
export const say = sayerOf(catalogue);

/** A text about the writer of a line must `select` on `nameless`, because a log can lack its id. */
export const nameOf = (id: string | null): string => (id !== null && isNamed(id) ? `S${id}` : 'nameless');

/** As in the logs: `0x10000001b`. */
export const zxidText = ([epoch, counter]: Position): string =>
  `0x${epoch === 0 ? counter.toString(16) : epoch.toString(16) + counter.toString(16).padStart(8, '0')}`;
