import { useEffect } from 'react';
import { usePlayerStore } from '../../../state/player/use-player';

/**
 * For whatever shows the verbs: when it disappears, it forgets the process of the last act.
 * The next stage of this run, such as that of a talk, has no offer to undo. It would show the verbs, and stop the run.
 */
export function useForgetAct(): void {
  const player = usePlayerStore();
  useEffect(
    () => () => {
      const { selection, actedOn, isWorkbench, select, setActedOn } = player.getState();
      if (actedOn === null) return;
      if (selection === actedOn && !isWorkbench) select(null);
      setActedOn(null);
    },
    [player],
  );
}
