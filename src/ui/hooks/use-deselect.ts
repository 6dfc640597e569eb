import { usePlayerStore } from '../../state/player/use-player';
import { useKeys } from '../keys/use-keys';

/** For a run inside the study mode or the course: Escape first closes the verbs of the chosen process. */
export function useDeselect(): void {
  const player = usePlayerStore();
  useKeys('screen', ({ key }) => {
    if (key !== 'Escape' || player.getState().selection === null) return false;
    player.getState().select(null);
    return true;
  });
}
