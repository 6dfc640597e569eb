import type { StoreApi } from 'zustand/vanilla';
import type { Decided } from '../checker/decided';
import type { StopName } from '../course/lesson';
import type { Inquiry } from '../findings/inquiry';
import type { Language, Manner, PlayerState, PlayerStore } from '../player/contract';
import type { AnyTrace } from '../runs/any-trace';
import type { ScenarioSource } from '../runs/registry';
import type { Pair } from './compare/pair';
import type { Answered, Noted } from './talk/speaker-notes';

export type Theme = 'light' | 'dark' | 'system';

/** The dialog of an overview, such as the comparison of a protocol family. */
export type OverviewId = `overview-${string}`;
export type DialogId =
  | 'beside'
  | 'branches'
  | 'stops'
  | 'picker'
  | 'builder'
  | 'export'
  | 'share'
  | 'lecture'
  | 'keys'
  | 'study'
  | 'course'
  | OverviewId
  | 'partition';

/** What the study mode should begin with. */
export type StudyWish =
  /** A question about the current run. */
  | { readonly type: 'live' }
  | { readonly type: 'list' }
  /** Where the user has stopped practising. */
  | { readonly type: 'practise' }
  | { readonly type: 'teach' }
  /** A round with the questions of a lesson. Null means those that are due, of all lessons. */
  | { readonly type: 'round'; readonly lesson: string | null }
  | { readonly type: 'question'; readonly id: string }
  /** An assignment. */
  | { readonly type: 'link'; readonly link: string }
  | { readonly type: 'file'; readonly file: File };

export type ReviseFilter = 'frequent' | 'missed' | 'all';

/** What the course shows. Stops count from 0. `course-address.ts` gives each place its link. */
export type CoursePlace =
  /** The lecturer's side of a class. The secret comes from the printed address, and never goes back into one. */
  | { readonly view: 'class'; readonly secret?: string }
  /** A student's side. Without a room, it asks for the code. */
  | { readonly view: 'join'; readonly room: string }
  | { readonly view: 'misses'; readonly code: string }
  | { readonly view: 'contents' | 'runs' | 'systems' | 'teach' }
  | { readonly view: 'lesson'; readonly id: string; readonly stop: StopName }
  /** A lecture of this browser in the editor, or a lecture whose `id` is its whole packed file. */
  | { readonly view: 'edit' | 'lecture'; readonly id: string; readonly stop: number }
  /** The key points of one lesson, or of all. */
  | { readonly view: 'revise'; readonly filter: ReviseFilter; readonly lesson: string | null }
  /** The key points of one question, or a background page. */
  | { readonly view: 'question' | 'background'; readonly id: string };

/** What the user wants from a dialog. Without any of these, it opens as usual. */
export interface DialogOptions {
  readonly course?: CoursePlace;
  /** The place in the course whose link has led to this one. */
  readonly back?: CoursePlace | undefined;
  /** What the user asks the checker. */
  readonly inquiry?: Inquiry;
  /** The study mode removes it when it has begun. */
  readonly wish?: StudyWish | undefined;
  /** The study mode shows a question, so the Back button returns to its list. */
  readonly isInside?: boolean;
  /** The study mode shows the screens of a teacher. */
  readonly isTeaching?: boolean;
  /** The words of a search, and the number of processes in them. The form of a new cluster begins with them. */
  readonly cluster?: { readonly query: string; readonly size: number | null };
  /** The search opens with the user's own runs or the tools, and not with its questions. */
  readonly list?: 'own' | 'tools';
}

export interface Dialog extends DialogOptions {
  readonly id: DialogId;
}

/** The last run that a dialog has opened, and the way back to that dialog. */
export interface Origin {
  readonly scenario: ScenarioSource;
  readonly dialog: Dialog | null;
  /** The text of the way back, if the dialog has its own. */
  readonly backId?: string;
  /** The run that the dialog was about, if it needs that run again. */
  readonly about?: ScenarioSource;
  /** The step at which the run has made its point, although it goes on. */
  readonly point?: number;
  /** Whether the dialog has led to the deciding step. */
  readonly isAtDecision?: boolean;
  /** Whether the user has returned from the end of the run. */
  readonly wasTold?: boolean;
  /** The other runs of the same answer, for a handout. */
  readonly sequels?: readonly PlayerState[];
}

/** Where the user is. Back and Forward store and restore this value. */
export interface Whereabouts {
  /** The scenario of the first run. Each opened run has an object of its own. */
  readonly scenario: ScenarioSource;
  readonly pair: Pair | null;
  readonly dialog: Dialog | null;
  /** The course or the study mode, while another dialog covers it. */
  readonly covered: Dialog | null;
  readonly origin: Origin | null;
}

/** The last answer to “When was it decided?”, and its run. */
export interface KnownDecision {
  readonly trace: AnyTrace;
  readonly decided: Decided;
}

export interface PageState extends Manner {
  readonly theme: Theme;
  /** The run of the page, or the first of a pair. It is the same store for the whole visit. */
  readonly first: PlayerStore;
  readonly where: Whereabouts;
  /** The title of the window, if it is not that of the run. */
  readonly heading: string | null;
  /** The lecture that the editor has shown last in this visit. A run is added after that stop. */
  readonly editing: { readonly id: string; readonly stop: number } | null;
  readonly decision: KnownDecision | null;
  /** What the audience sees instead of the story, for the notes of the speaker: a table of results, or an answer. */
  readonly cover: Noted | null;
  readonly answer: Answered | null;
}

type Changes = Partial<Omit<Whereabouts, 'scenario'>>;

export interface PageActions {
  setLanguage(language: Language): void;
  setTheme(theme: Theme): void;
  setWorkbench(isOn: boolean): void;
  /** Replaces the open dialog. Null leads to the run. */
  openDialog(id: DialogId | null, options?: DialogOptions): void;
  /** Returns to what the open dialog covers. */
  closeDialog(): void;
  /** Changes where the user is, in the same run. A pair that this replaces stops moving together. */
  go(changes: Changes): void;
  /**
   * Leaves the dialog and the pair for the run that `arrive` opens in the first player. However many steps that takes, `where`
   * changes once, to what `arrive` returns.
   */
  moveOn(arrive: (first: PlayerStore) => Changes): void;
}

export type Page = PageState & PageActions;
export type PageStore = StoreApi<Page>;
