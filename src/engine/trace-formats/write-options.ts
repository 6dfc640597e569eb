import type { Translate } from '../i18n/translator';
import type { Annotator } from '../kernel/annotator';
import type { ProtocolTypes } from '../kernel/protocol';
import type { SaidNote } from '../story/notes';
import type { StepRange } from './step-range';

export interface WriteOptions {
  readonly title: string;
  readonly words: Translate;
  readonly range?: StepRange | undefined;
  /** The notes of the scenario, for a story and for the chapters of a report. */
  readonly notes?: readonly SaidNote[];
  /** That of the protocol. Without it, a report gives no reasons. */
  readonly annotator?: Annotator<ProtocolTypes> | undefined;
  /** Whether a report folds nothing. */
  readonly hasEveryStep?: boolean;
}
