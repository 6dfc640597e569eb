import type { ProtocolEntry } from '../engine/contract/entry';
import type { LessonTopics } from '../engine/contract/lesson-topics';
import type { ProtocolTypes } from '../engine/kernel/protocol';
import type { ProtocolTab } from '../engine/runs/protocol-tab';
import type { Parts } from '../engine/scenario/parts';
import type { Overview } from '../ui/panels/panel';
import type { Explanation, PartName, ProtocolParts, TextFiles } from '../ui/panels/protocol-parts';
import type { AddOns } from '../ui/views/add-ons';

export type { Explanation, ProtocolViews, TextFiles, Texts } from '../ui/panels/protocol-parts';

type PartImports = { readonly [Name in PartName]: () => Promise<ProtocolParts[Name]> };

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
  /** What loads only when a view or a tool asks for it. Each is a dynamic import. */
  readonly parts: Pick<PartImports, 'explain'> & Partial<PartImports>;
  /** The buttons for its tools, and what it adds to the time line. Unlike `parts`, these load with every run. */
  readonly addOns?: () => Promise<{ readonly addOns: AddOns }>;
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

/** The paths end in the name of a language or a scenario. */
export interface ProtocolFiles {
  readonly texts: () => TextFiles;
  readonly scenarios: () => Promise<{
    readonly scenarios: Readonly<Record<string, Parts>>;
    readonly groups: readonly string[];
  }>;
}

/** The explanation for code that knows no protocol. */
export const explanationOf = <P extends ProtocolTypes>(explanation: Explanation<P>): Explanation =>
  explanation as unknown as Explanation;
