import type { Sentence } from '../kernel/sentence';
import type { CrashRole } from './crash-point';
import type { SheetName } from './sheet-names';

/** What the search knows about a protocol besides its texts. The keys are links as in a lesson, such as `run:ops-1`. A flash card counts as a question. */
export interface SearchHints {
  /** What a newcomer who types only the name of the protocol should read. */
  readonly introductions: readonly string[];
  /** The pages and the lessons whose cards hold for many systems. The protocol of their runs is only an example. */
  readonly general?: readonly string[];
  /** Names for the subject that its texts do not use, in every language. */
  readonly terms: Readonly<Record<string, string>>;
  readonly symptoms?: readonly Symptom[];
  /** Products that run the protocol. An operator who describes a symptom names these. */
  readonly products?: readonly string[];
  /** The error messages of real systems that it explains. Leave their numbers out, and write `…` for a part that varies. */
  readonly messages: Readonly<Record<string, readonly string[]>>;
  /** The dialogs that the protocol adds. */
  readonly tools?: readonly Tool[];
}

/** What an operator sees without the cure, in plain words. The title of a run usually names only the cure. */
export interface Symptom {
  /** The ids of the runs that show the trouble or its cure. */
  readonly runs: readonly string[];
  readonly en: string;
  readonly 'zh-CN': string;
}

/** A screen that compares many runs, or a dialog for the current one. */
export interface Tool {
  readonly id: `overview-${string}`;
  /** The address of its screen, such as `#table=costs`. A dialog has none. */
  readonly address?: string;
  /** The sheet of the view Inside that it shows in place of a dialog. If the current run lacks that, the shipped `run` opens. */
  readonly sheet?: { readonly name: SheetName; readonly run: string };
  /** The crash point that it plays in place of a dialog. If the current run has another protocol, the shipped `run` opens. */
  readonly crashPoint?: Readonly<Record<'id' | 'protocol' | 'run', string>> & {
    readonly name: Sentence;
    readonly role: CrashRole;
  };
  /** The text of the button that opens it. */
  readonly labelId: string;
  /** The text of its most important answer. */
  readonly aboutId: string;
  /** The names of its protocols, if these texts do not have them. */
  readonly nameIds?: readonly string[];
  /** Other names for it, in every language. People do not see them. */
  readonly phrases?: readonly string[];
  /** It asks what runs answer too, so the search prefers those. */
  readonly isSecond?: boolean;
  /** Only a query finds it. The list of the tables and tools leaves it out. */
  readonly isOnlyFound?: boolean;
  /** Its place among the first questions of the page, as for a scenario. */
  readonly entrance?: number;
  /** The safety rule that it explains, such as `raft/commits-own-term`. */
  readonly rule?: string;
}
