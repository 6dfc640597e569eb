import type { Translate } from '../../i18n/translator';
import type { ProtocolEntry } from '../../kernel/entry';
import type { AnyTrace } from '../../runs/any-trace';

/** A run, and the language of its reader. */
export interface ReportedRun {
  readonly trace: AnyTrace;
  readonly entry: ProtocolEntry;
  readonly words: Translate;
}
