import { useEffect } from 'react';
import { usePlayerStore } from '../../player/use-player';
import { presenterActionOf } from '../presenter/presenter-keys';

/** A link to a run of the checker opens outside the talk, but its speaker already holds a clicker. */
export function useClicker(isOn: boolean): void {
  const player = usePlayerStore();
  useEffect(() => {
    const press = (event: KeyboardEvent): void => {
      const action = isOn && presenterActionOf(event, document.activeElement);
      if (action !== 'next' && action !== 'previous') return;
      event.preventDefault();
      player.getState()[`${action}Scene`]();
    };
    document.addEventListener('keydown', press);
    return () => document.removeEventListener('keydown', press);
  }, [player, isOn]);
}
