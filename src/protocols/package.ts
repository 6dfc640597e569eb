import type { Access } from '../engine/contract/access';
import type { Algorithm } from '../engine/contract/algorithm';
import type { Explainer } from '../engine/contract/describe';
import type { ProtocolEntry } from '../engine/contract/entry';
import type { Exam } from '../engine/contract/exam';
import type { LessonTopics } from '../engine/contract/lesson-topics';
import type { Model } from '../engine/contract/model';
import type { SearchHints } from '../engine/contract/search-hints';
import type { SetupForm } from '../engine/contract/setup-form';
import type { Shell } from '../engine/contract/shell';
import type { WriteMeasure } from '../engine/contract/write-measure';
import type { CompiledCatalogue } from '../engine/i18n/translator';
import type { ProtocolTypes } from '../engine/kernel/protocol';
import type { Trace } from '../engine/kernel/trace';
import type { ProtocolTab } from '../engine/runs/protocol-tab';
import type { Parts } from '../engine/scenario/parts';
import type { Overview, ProtocolPanel } from '../ui/panels/panel';
import type { Inside } from '../ui/panels/sheet';
import type { Terminal } from '../ui/panels/terminal';
import type { AddOns } from '../ui/views/add-ons';

/**
 * A protocol, or several that share a model. The page loads this value at once and everything else on demand, so the value
 * must stay small.
 */
export interface ProtocolPackage {
  /** The name of its folder. The ids of its texts start with it. A package `a-b` builds on the package `a`, if that exists. */
  readonly name: string;
  /** If it builds on another package: the name of that one, whose texts it shares and adds to. */
  readonly catalogue?: string;
  /** Its place in the course. */
  readonly place: number;
  /** For a lesson, the rules that it teaches and that the user can write. Each has the text `own.RULE.title`. */
  readonly rulesOfLessons?: Readonly<Record<string, readonly string[]>>;
  /** For each protocol, the lessons to offer after an act of the user. */
  readonly lessonTopics?: Readonly<Record<string, LessonTopics>>;
  /** The address of its `index.ts`. In Node, texts and scenarios are read from that folder. */
  readonly home: string;
  /** The names that scenarios use for its protocols. */
  readonly protocols: readonly string[];
  /** The same as `replaces` of its entry. The command line must know it before it loads the package. */
  readonly replaces?: ProtocolEntry['replaces'];
  /** Everything that a run needs, with the words of the scenario language. */
  readonly load: () => Promise<{ readonly entries: readonly ProtocolEntry[] }>;
  /** For each protocol, by its name: answers to "Why?", the cluster form, and how to count the costs of a write. */
  readonly explain: () => Promise<{
    readonly explanations: Readonly<Record<string, Explanation>>;
    /** What the checker needs, from `check/index.ts`. Its worker imports that file alone. */
    readonly models?: readonly Model[];
    readonly searchHints?: SearchHints;
  }>;
  /** The pseudo-code of each protocol, by its name, and its texts. */
  readonly algorithms?: () => Promise<{
    readonly algorithms: Readonly<Record<string, Algorithm>>;
    readonly texts: () => TextFiles;
  }>;
  /** The sheets of the view Inside, and their texts. */
  readonly inside?: () => Promise<{ readonly inside: Inside; readonly texts: () => TextFiles }>;
  /** The rules that the user can write, with their tests. */
  readonly exams?: () => Promise<{ readonly exams: readonly Exam[] }>;
  /** Views that only this package needs. */
  readonly panels?: () => Promise<ProtocolViews>;
  /** The buttons for its tools, and what it adds to the time line. Unlike `panels`, these load with every run. */
  readonly addOns?: () => Promise<{ readonly addOns: AddOns }>;
  /** Its console on the page. The protocol that it `replaces` loads it with the first line. */
  readonly terminal?: () => Promise<{ readonly terminal: Terminal }>;
  /** The files that it opens besides scenarios and traces. `takeFile` hands the text to one of its tools, and returns that tool. */
  readonly opens?: {
    readonly fits: (name: string, text: string) => boolean;
    readonly load: () => Promise<{ readonly takeFile: (text: string) => Overview['id'] }>;
  };
  /** Its tabs in Play. Every protocol needs one, unless its package `replaces` a protocol and shares that tab. */
  readonly tabs?: readonly ProtocolTab[];
  /** The scenario to show to a newcomer. */
  readonly firstScenario: string;
  /** What only Vite can load. */
  readonly files: () => Promise<{ readonly files: ProtocolFiles }>;
}

export interface ProtocolViews {
  readonly panels: readonly ProtocolPanel[];
  readonly overview: Overview | null;
  /** Dialogs for the current run. The inspector has a button for each, and the search finds them during any run. */
  readonly tools?: readonly Overview[];
}

/** The paths end in the name of a language or a scenario. */
export interface ProtocolFiles {
  readonly texts: () => TextFiles;
  readonly scenarios: () => Promise<{
    readonly scenarios: Readonly<Record<string, Parts>>;
    readonly groups: readonly string[];
  }>;
}

export interface Explanation<P extends ProtocolTypes = ProtocolTypes> {
  readonly explainer: Explainer<P>;
  readonly form: SetupForm;
  /** How to count what a write costs, for the table of all protocols. */
  readonly measure?: WriteMeasure<P>;
  /** The reads and writes of a run, as far as they fit a history. */
  readonly accesses?: (trace: Trace<P>) => readonly Access[];
  /** What `ensemble console` opens. */
  readonly shell?: Shell<P>;
}

/** Texts of one language, compiled. */
export type Texts = CompiledCatalogue[string];
export type TextFiles = Readonly<Record<string, () => Promise<Texts>>>;

/** The explanation for code that knows no protocol. */
export const explanationOf = <P extends ProtocolTypes>(explanation: Explanation<P>): Explanation =>
  explanation as unknown as Explanation;
