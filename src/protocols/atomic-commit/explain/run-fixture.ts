import { type Performance, perform } from '../../../engine/scenario/play';
import type { Script } from '../../../engine/scenario/script';
import { scriptOf } from '../../shared/test/script';
import { threePhaseEntry, twoPhaseEntry } from '../entries';
import type { AtomicCommit } from '../model/state';

export const commitEntries = [twoPhaseEntry, threePhaseEntry] as const;

export const commitScriptOf = (text: string, file?: string): Script<AtomicCommit> =>
  scriptOf(text, commitEntries, file);

export const commitPerformanceOf = (text: string): Performance<AtomicCommit> => perform(commitScriptOf(text));
