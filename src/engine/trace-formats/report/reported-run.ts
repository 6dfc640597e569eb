import type { ProtocolEntry } from '../../contract/entry';
import type { Translate } from '../../i18n/translator';
import type { AnyTrace } from '../../runs/any-trace';

/** A run, and the language of its reader. */
export interface ReportedRun {
  readonly trace: AnyTrace;
  readonly entry: ProtocolEntry;
  readonly words: Translate;
}

/** Whether it comes from real logs. Its timers and messages then only drive the stage, and no scenario reproduces it. */
export const isObserved = ({ entry }: ReportedRun): boolean => entry.continued !== undefined;
