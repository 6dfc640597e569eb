import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { textWidth } from '../../engine/text/text-width';
import { hasQuickPace, playsQuickly } from '../../state/player/story/pace';
import { usePlayer, usePlayerStore } from '../../state/player/use-player';
import { useStoryMeasures } from '../layout/use-story';
import { BandMenu } from './band-menu';

const speeds = [0.25, 0.5, 1, 2, 4, 8, 16];

/** `explain-scaled` is the slow pace at another speed than 1×, which keys and links can set. It is listed only while it holds. */
type Choice = number | 'explain' | 'explain-scaled';

/** In ems. */
const padding = 1.2;

/** Under Play, a number is a speed of the quick pace. Other screens have only the slow pace. */
export function Speed(): JSX.Element {
  const t = useWords();
  const { setSpeed, setExplaining } = usePlayerStore().getState();
  const speed = usePlayer((state) => state.speed);
  const hasPaces = usePlayer(hasQuickPace);
  const isExplained = !usePlayer(playsQuickly) && hasPaces;
  const isNarrow = useStoryMeasures().kind !== 'laptop';
  const value: Choice = !isExplained ? speed : speed === 1 ? 'explain' : 'explain-scaled';
  const say = (choice: Choice): string => {
    if (typeof choice === 'number') return `${choice}×`;
    if (choice === 'explain-scaled') return `${t('story.speed.explain.short')} ${speed}×`;
    return t(isNarrow && choice === value ? 'story.speed.explain.short' : 'story.speed.explain');
  };
  const choose = (choice: Choice): void => {
    if (hasPaces) setExplaining(typeof choice !== 'number');
    setSpeed(typeof choice === 'number' ? choice : 1);
  };
  return (
    <BandMenu
      label={t('story.speed')}
      data-testid="speed"
      style={isExplained ? { width: `${textWidth(say(value), 1, true) + padding}em` } : undefined}
      value={value}
      values={hasPaces ? [...new Set<Choice>([...speeds, 'explain', value])] : speeds}
      say={say}
      choose={choose}
    />
  );
}
