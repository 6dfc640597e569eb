import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { clusterStatus, endNote, isPausedAtAlarm } from '../../state/player/live/cluster-status';
import { mostUnattendedSteps } from '../../state/player/live/life';
import { usePlayer } from '../../state/player/use-player';

/** Says that the run ends, or what a live cluster does after its story. */
export function EndNote({ isOver }: { readonly isOver: boolean }): JSX.Element | null {
  const t = useWords();
  const clockNote = useClockNote();
  const note = usePlayer(endNote);
  const pauseNote = usePlayer(isPausedAtAlarm) ? t('story.cluster.paused') : null;
  const text = clockNote ?? (isOver && note !== null ? t(note) : pauseNote);
  return text === null ? null : <span data-testid={isOver ? 'over' : 'clock-note'}>{text}</span>;
}

/** Why the clock rushes or has paused by itself. The page says that even where it has little room. */
export function useClockNote(): string | null {
  const t = useWords();
  const status = usePlayer(clusterStatus);
  const isUnasked = status === 'long' || status === 'rushing';
  return isUnasked ? t(`story.cluster.${status}`, { steps: mostUnattendedSteps }) : null;
}
