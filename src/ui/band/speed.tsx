import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { usePlayer } from '../../state/player/use-player';
import { BandMenu } from './band-menu';

const speeds = [0.25, 0.5, 1, 2, 4, 8, 16];

export function Speed(): JSX.Element {
  const t = useWords();
  const speed = usePlayer((state) => state.speed);
  const setSpeed = usePlayer((state) => state.setSpeed);
  return (
    <BandMenu
      label={t('story.speed')}
      data-testid="speed"
      value={speed}
      values={speeds}
      say={(value) => `${value}×`}
      choose={setSpeed}
    />
  );
}
