import type { JSX } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../i18n/use-words';
import { usePair } from '../player/pair';
import { origin } from '../player/show-alone';
import { usePlayer, usePlayerStore } from '../player/use-player';
import { useMeasures } from '../views/story/measures';
import { isNoticed } from '../views/story/talk/notice-line';
import { UpdateBar } from './offline/update-bar';

/** What the page can add to any run. The first picture needs none of it. */
export const PageBars = (): JSX.Element => (
  <>
    <BackToOverview />
    <UpdateBar />
  </>
);

/** Returns to the overview that opened the run. It takes the place of the title, unless a notice or the Workbench needs that. */
function BackToOverview(): JSX.Element | null {
  const t = useWords();
  const player = usePlayerStore();
  const { kind } = useMeasures(false);
  const { scenario, dialog = null } = useStore(origin);
  const isAlone = usePair((pair) => pair === null);
  const isShown = usePlayer((state) => state.scenario === scenario && !state.isWorkbench && !isNoticed(state));
  if (!isShown || !isAlone) return null;
  return (
    <nav className="story way-back" data-kind={kind}>
      <button type="button" onClick={() => player.getState().openDialog(dialog)}>
        {t('costs.back')}
      </button>
    </nav>
  );
}
