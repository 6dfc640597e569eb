import { type JSX, use, useDeferredValue } from 'react';
import { FindPage, type FindPageProps } from '../features/search/ui/find-page';
import type { PageStore } from '../state/page/contract';
import { usePage } from '../state/page/use-page';
import { usePlayer } from '../state/player/use-player';
import { ExplainerContext } from '../ui/caption/explainer-context';
import { loadIndexFiles } from './index-files';
import { lateExplainer } from './late-explainer';
import { lateListing } from './late-listing';
import { loadRun } from './load-run';
import { takeText } from './typed-ahead';

/** The search, also for the questions about the current run. */
export function searchOver(page: PageStore, earlier: FindPageProps['earlier']): () => JSX.Element {
  const ports = { earlier, loadIndexFiles, typed: takeText, loadRun: (id: string) => loadRun(page, id) };
  // biome-ignore lint/correctness/noComponentHookFactories: made once, when its code loads
  return function Search() {
    // The list stays until that of another language has loaded.
    const listing = use(lateListing(useDeferredValue(usePage(({ language }) => language))));
    const explainer = use(lateExplainer(useDeferredValue(usePlayer(({ entry }) => entry.protocol.id))));
    return (
      <ExplainerContext value={explainer}>
        <FindPage {...ports} listing={listing} />
      </ExplainerContext>
    );
  };
}
