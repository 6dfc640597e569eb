import { useStore } from 'zustand';
import { checkDialogs } from '../player/checking';
import { lookAt, usePair } from '../player/pair';
import { origin } from '../player/show-alone';
import { usePlayerStore, useRun } from '../player/use-player';

/** The way back to the overview that has opened this run. Null if there is none. */
export function useWayBack(): { readonly labelId: string; go(): void } | null {
  const player = usePlayerStore();
  const { scenario, dialog = null } = useStore(origin);
  const isAlone = usePair((pair) => pair === null);
  const first = usePair((pair) => pair?.runs[0]) ?? player;
  const isThere = useRun(first, (state) => state.scenario === scenario && state.dialog !== 'study');
  const isChecker = dialog?.startsWith(checkDialogs.cluster) === true;
  // The checker itself opens two runs. Any other pair is the user's own.
  if (!isThere || !(isAlone || isChecker)) return null;
  return {
    labelId: dialog === 'study' ? 'study.back' : isChecker ? 'check.back' : 'costs.back',
    go: () => {
      lookAt(0);
      first.getState().openDialog(dialog);
    },
  };
}
