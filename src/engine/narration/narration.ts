import type { LanguageTag } from '../i18n/languages';
import type { RequestId, StepIndex } from '../kernel/ids';
import type { CrashStart } from '../runs/crash-points/start';
import type { Strike } from '../runs/crash-points/strike';
import type { Note } from '../runs/made-run';
import type { ChangedVote } from '../story/changed-votes';
import type { Chapter } from '../story/chapters';
import type { PacedReading } from '../story/reading';
import type { Scene, Telling } from '../story/telling';
import type { KeyScene } from './key-scenes';

/** All that the page can say about a run. The player picks one scene of it. */
export interface Narration {
  /** Every sentence, and a clock that has time for each. */
  readonly everyStep: NarratedRun;
  /** The same with the key sentences, and the clock of the quick pace. It is computed on the first call. */
  quick(): QuickRun;
  /** What a scene becomes if the story ends on it at this step. The same arguments give the same object. */
  restingAt(scene: Scene, step: StepIndex): Scene;
}

export interface NarratedRun {
  readonly telling: Telling;
  readonly chapters: readonly Chapter[];
  readonly reading: PacedReading;
  /** Where the page opens the run: before its point. Null: at the beginning, because a note explains how the processes start. */
  readonly opening: Scene | null;
}

export interface QuickRun extends NarratedRun {
  readonly keys: readonly KeyScene[];
  /** The changed votes that get their own time, and a cause on their card. */
  readonly changes: readonly ChangedVote[];
  /** How long the last key sentence stays before an invitation, if it begins with the last step. The clock has no time for it. */
  readonly secondsAtEnd: number;
}

/** What a trace does not say: which of its steps a scenario has scripted, and what the user has done. */
export interface NarrationOptions {
  /** It decides the notes, the time to read a sentence, and whether two sentences fit into one line. */
  readonly language: LanguageTag;
  /** All notes of the scenario. */
  readonly notes: readonly Note[];
  /** The last step of the scenario, and the last one that this trace shares with it. */
  readonly scriptEnd: StepIndex;
  readonly sharedUntil: StepIndex;
  /** The act of the scenario before which the page opens, counted from 1. */
  readonly opensBeforeAct: number | null;
  /** The trace ends with its last act, as in the Workbench. So the narration runs on to the end of the story. */
  readonly looksAhead: boolean;
  /** Whether the reader has buttons. Otherwise no note may ask for an act. */
  readonly canAct: boolean;
  readonly hasActed: boolean;
  /** It is the run behind a protocol's tab. */
  readonly isTabRun: boolean;
  /** Null unless it is the run of a tab at the quick pace, without an act of the user. */
  readonly untouchedTab: UntouchedTab | null;
  /** The crash point whose fault is in this trace. A saved run does not record it, and so reopens with the ordinary sentences. */
  readonly point: NarratedPoint | null;
  /** The request of a point from When, as long as the user has only looked at its sequel. */
  readonly chosenRequest: RequestId | null;
}

export interface UntouchedTab {
  /** The name of the process that Kill stops in the middle of a request. Null if it strikes at once. */
  readonly victim: string | null;
}

export interface NarratedPoint extends Strike {
  readonly start: CrashStart;
  /** The last step of its story. */
  readonly endsAt: StepIndex;
  /** The user has chosen it under When. Otherwise Kill has played it. */
  readonly isChosen: boolean;
  /** When it started, the user had not watched a point of this protocol. */
  readonly isFirst: boolean;
}

/** The options for a run that is only shown, such as a picture on paper. */
export const plainOptions = (language: LanguageTag, scriptEnd: StepIndex): NarrationOptions => ({
  language,
  notes: [],
  scriptEnd,
  sharedUntil: scriptEnd,
  opensBeforeAct: null,
  looksAhead: false,
  canAct: false,
  hasActed: false,
  isTabRun: false,
  untouchedTab: null,
  point: null,
  chosenRequest: null,
});
