import { createContext, type JSX, type ReactNode, use } from 'react';
import { useStore } from 'zustand';
import { assert } from '../../engine/kernel/assert';
import { PlayerContext } from '../player/use-player';
import type { Pair } from './compare/pair';
import type { DialogId, Page, PageStore } from './contract';
import { currentRun } from './current-run';

const PageContext = createContext<PageStore | null>(null);

/** Gives the views below it this page, and its current run as their player. */
export function PageProvider({
  page,
  children,
}: {
  readonly page: PageStore;
  readonly children: ReactNode;
}): JSX.Element {
  return (
    <PageContext value={page}>
      <PlayerContext value={useStore(page, currentRun)}>{children}</PlayerContext>
    </PageContext>
  );
}

/** The store, for event handlers and effects. */
export function usePageStore(): PageStore {
  const page = use(PageContext);
  assert(page !== null, 'the app provides a page');
  return page;
}

/** Reads the page. The selector must not create a new object, or the component renders in an endless loop. */
export const usePage = <T,>(selector: (page: Page) => T): T => useStore(usePageStore(), selector);

export const usePair = <T,>(selector: (pair: Pair | null) => T): T => usePage(({ where }) => selector(where.pair));

export const useDialogId = (): DialogId | null => usePage(({ where }) => where.dialog?.id ?? null);

export const useOpenDialog = (): Page['openDialog'] => usePage((page) => page.openDialog);

export const useNavigate = (): Page['navigate'] => usePage((page) => page.navigate);
