import type { Access } from '../../engine/contract/access';
import type { Algorithm } from '../../engine/contract/algorithm';
import type { Explainer } from '../../engine/contract/describe';
import type { Exam } from '../../engine/contract/exam';
import type { Model } from '../../engine/contract/model';
import type { SearchHints } from '../../engine/contract/search-hints';
import type { SetupForm } from '../../engine/contract/setup-form';
import type { Shell } from '../../engine/contract/shell';
import type { WriteMeasure } from '../../engine/contract/write-measure';
import type { CompiledCatalogue } from '../../engine/i18n/translator';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import type { Trace } from '../../engine/kernel/trace';
import type { Overview, ProtocolPanel } from './panel';
import type { Inside } from './sheet';
import type { Terminal } from './terminal';

/** The parts of a protocol's package that load on demand, and what the module of each exports. */
export interface ProtocolParts {
  /** For each protocol, by its name: answers to "Why?", the cluster form, and how to count the costs of a write. */
  readonly explain: {
    readonly explanations: Readonly<Record<string, Explanation>>;
    /** What the checker needs, from `check/index.ts`. Its worker imports that file alone. */
    readonly models?: readonly Model[];
    readonly searchHints?: SearchHints;
  };
  /** The pseudo-code of each protocol, by its name. */
  readonly algorithms: PartTexts & { readonly algorithms: Readonly<Record<string, Algorithm>> };
  /** The sheets of the view Inside. */
  readonly inside: PartTexts & { readonly inside: Inside };
  /** Views that only this package needs. */
  readonly panels: ProtocolViews;
  /** The rules that the user can write, with their tests. */
  readonly exams: { readonly exams: readonly Exam[] };
  /** Its console on the page. */
  readonly terminal: { readonly terminal: Terminal };
}

export type PartName = keyof ProtocolParts;

/** What a part exports if it has texts of its own. */
interface PartTexts {
  readonly texts: () => TextFiles;
  /** The prefix of the ids in one of these files. */
  readonly catalogueOf: (path: string) => string;
}

export interface ProtocolViews {
  readonly panels: readonly ProtocolPanel[];
  readonly overview: Overview | null;
  /** Dialogs for the current run. The inspector has a button for each, and the search finds them during any run. */
  readonly tools?: readonly Overview[];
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
