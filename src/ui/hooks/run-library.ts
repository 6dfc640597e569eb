import { createContext, use } from 'react';
import type { LanguageTag } from '../../engine/i18n/languages';
import { assert } from '../../engine/kernel/assert';
import type { ProtocolTab, TabRuns } from '../../engine/runs/protocol-tab';
import type { ClusterChange } from '../../engine/runs/resized-cluster';
import type { PageStore } from '../../state/page/contract';
import { usePage } from '../../state/page/use-page';
import { useRun } from '../../state/player/use-player';

export type RunChoice =
  /** A clean start. */
  | { readonly kind: 'first' }
  | { readonly kind: 'tab'; readonly tab: ProtocolTab }
  | { readonly kind: 'cluster'; readonly change: ClusterChange }
  /** A `variant` keeps the network that the user has set. */
  | { readonly kind: 'healthy' | 'variant' | 'question'; readonly id: string };

/** What the header can open. Only the app knows the packages. */
export interface RunLibrary {
  readonly tabs: readonly ProtocolTab[];
  /** By the name of the tab. It returns the same promise each time, as `use` requires. */
  list(language: LanguageTag): Promise<Readonly<Record<string, TabRuns>>>;
  /** Loads and opens it, unless the user has chosen something else by then. It reports a failed download. */
  open(page: PageStore, choice: RunChoice): Promise<void>;
  /** Resolves when the last choice has opened or failed. */
  whenOpened(): Promise<void>;
}

export const RunLibraryContext = createContext<RunLibrary>({
  tabs: [],
  list: async () => ({}),
  whenOpened: async () => undefined,
  open: async () => undefined,
});

/** The tab of the run, or of the first of two. Null if its protocol has none. */
export function useOpenTab(): ProtocolTab | null {
  const first = usePage((page) => page.first);
  const protocol = useRun(first, ({ entry }) => entry.protocol.id);
  return use(RunLibraryContext).tabs.find(({ protocols }) => protocols.includes(protocol)) ?? null;
}

/** It suspends until the list has loaded. */
export function useTabRuns({ name }: ProtocolTab): TabRuns {
  const language = usePage((page) => page.language);
  const runs = use(use(RunLibraryContext).list(language))[name];
  assert(runs !== undefined, 'the build lists the runs of every tab');
  return runs;
}
