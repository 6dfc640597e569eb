import { entryOf, type ProtocolEntry } from '../../engine/kernel/entry';
import { threePhaseDialect, twoPhaseDialect } from './explain/dialect/dialect';
import { portrait } from './explain/portrait';
import { story } from './explain/story/story';
import { threePhaseCommit, twoPhaseCommit } from './model/protocol';
import type { AtomicCommit } from './model/state';

export const twoPhaseEntry: ProtocolEntry<AtomicCommit> = {
  ...{ protocol: twoPhaseCommit, portrait, story },
  dialect: twoPhaseDialect,
};
export const threePhaseEntry: ProtocolEntry<AtomicCommit> = {
  ...{ protocol: threePhaseCommit, portrait, story },
  dialect: threePhaseDialect,
};
export const entries = [entryOf(twoPhaseEntry), entryOf(threePhaseEntry)];
