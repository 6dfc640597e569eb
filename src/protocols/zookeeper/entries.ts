import { entryOf, type ProtocolEntry } from '../../kernel/entry';
import { dialect } from './explain/dialect/dialect';
import { portrait } from './explain/portrait';
import { story } from './explain/story/story';
import type { ZooKeeper } from './model/state';
import { playable } from './playable';

export const zookeeperEntry: ProtocolEntry<ZooKeeper> = { ...playable, portrait, story, dialect };
export const entries = [entryOf(zookeeperEntry)];
