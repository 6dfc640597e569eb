import { createContext, use } from 'react';
import type { LanguageTag } from '../../engine/i18n/languages';
import type { ProtocolTab } from '../../engine/runs/protocol-tab';
import type { PageStore } from '../../state/page/contract';
import { usePage } from '../../state/page/use-page';
import { useRun } from '../../state/player/use-player';

export interface OfferedRun {
  readonly id: string;
  readonly title: string;
  readonly protocol: string;
  /** Empty for the usual one. */
  readonly variant: string;
  /** Its place among the first questions of the page, or 0. */
  readonly entrance: number;
}

export type RunChoice =
  | { readonly kind: 'tab'; readonly tab: ProtocolTab }
  | { readonly kind: 'size'; readonly count: number }
  | { readonly kind: 'variant' | 'question'; readonly id: string };

/** What the header can open. Only the app knows the packages. */
export interface RunLibrary {
  readonly tabs: readonly ProtocolTab[];
  list(language: LanguageTag): Promise<readonly OfferedRun[]>;
  /** Loads and opens it, unless the user has chosen something else by then. It reports a failed download. */
  open(page: PageStore, choice: RunChoice): Promise<void>;
}

export const RunLibraryContext = createContext<RunLibrary>({
  tabs: [],
  list: async () => [],
  open: async () => undefined,
});

/** The tab of the run, or of the first of two. Null if its protocol has none. */
export function useOpenTab(): ProtocolTab | null {
  const first = usePage((page) => page.first);
  const protocol = useRun(first, ({ entry }) => entry.protocol.id);
  return use(RunLibraryContext).tabs.find(({ protocols }) => protocols.includes(protocol)) ?? null;
}
