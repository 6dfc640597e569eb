import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { mostUnattendedSteps } from '../../state/player/live/life';
import { clusterStatus, endNote, isPausedAtAlarm, isSteady } from '../../state/player/playback/cluster-status';
import { usePlayer } from '../../state/player/use-player';

interface EndNoteProps {
  readonly isOver: boolean;
  /** Whether an idle cluster needs no words, because the screen has the buttons for acts. */
  readonly hidesIdle: boolean;
  /** It can be empty. */
  readonly tallyNote: string;
}

/** The one message beside the tally: why time rushes or stands still, else the note of the tally, else that nothing more will happen. */
export function EndNote({ isOver, hidesIdle, tallyNote }: EndNoteProps): JSX.Element | null {
  const t = useWords();
  const clockNote = useClockNote();
  const note = usePlayer((state) => (hidesIdle && isSteady(state) ? null : endNote(state)));
  const isHalted = usePlayer((state) => clusterStatus(state) === 'paused' || clusterStatus(state) === 'full');
  const pauseNote = usePlayer(isPausedAtAlarm) ? t('story.cluster.paused') : null;
  const end = isOver && note !== null ? t(note) : '';
  const text = clockNote ?? pauseNote ?? (isHalted ? end || tallyNote : tallyNote || end);
  return text === '' ? null : <span data-testid={isOver ? 'over' : undefined}>{text}</span>;
}

/** Why the clock rushes or has paused by itself. The page says that even where it has little room. */
export function useClockNote(): string | null {
  const t = useWords();
  const status = usePlayer(clusterStatus);
  const isUnasked = status === 'long' || status === 'rushing';
  return isUnasked ? t(`story.cluster.${status}`, { steps: mostUnattendedSteps }) : null;
}
