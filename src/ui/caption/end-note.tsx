import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { clusterStatus, endNote } from '../../state/player/cluster-status';
import { mostUnattendedSteps } from '../../state/player/life';
import { usePlayer } from '../../state/player/use-player';

/** Says that the run ends, or what a live cluster does after its story. A clock that rushes or pauses by itself always says why. */
export function EndNote({ isOver }: { readonly isOver: boolean }): JSX.Element | null {
  const t = useWords();
  const status = usePlayer(clusterStatus);
  const note = usePlayer(endNote);
  if (note === null || !(isOver || status === 'long' || status === 'rushing')) return null;
  return <span data-testid={isOver ? 'over' : 'clock-note'}>{t(note, { steps: mostUnattendedSteps })}</span>;
}
