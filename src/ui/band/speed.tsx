import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { textWidth } from '../../engine/text/text-width';
import { isByHandNow } from '../../state/player/run/by-hand';
import { hasQuickPace, playsQuickly } from '../../state/player/story/pace';
import { usePlayer, usePlayerStore } from '../../state/player/use-player';
import { useStoryMeasures } from '../layout/use-story';
import { BandMenu } from './band-menu';

const speeds = [0.25, 0.5, 1, 2, 4, 8, 16];

/** `explain-scaled` is the slow pace at another speed than 1×, which keys and links can set. It is listed only while it holds. */
type Choice = number | 'explain' | 'explain-scaled' | 'by-hand';

/** In ems. */
const padding = 1.2;

/** Under Play, a number is a speed of the quick pace. Other screens have only the slow pace. Any speed ends a run by hand. */
export function Speed({ offersByHand = false }: { readonly offersByHand?: boolean }): JSX.Element {
  const t = useWords();
  const { setSpeed, setExplaining, actByKey } = usePlayerStore().getState();
  const speed = usePlayer((state) => state.speed);
  const hasPaces = usePlayer(hasQuickPace);
  const isExplained = !usePlayer(playsQuickly) && hasPaces;
  const isNarrow = useStoryMeasures().kind !== 'laptop';
  // A run that was observed in real logs has no choices.
  const hasByHand = usePlayer(({ entry }) => offersByHand && entry.continued === undefined);
  const isByHand = usePlayer(isByHandNow) && hasByHand;
  const pace: Choice = !isExplained ? speed : speed === 1 ? 'explain' : 'explain-scaled';
  const value = isByHand ? 'by-hand' : pace;
  const paces = hasPaces ? [...new Set<Choice>([...speeds, 'explain', pace])] : speeds;
  const say = (choice: Choice): string => {
    if (typeof choice === 'number') return `${choice}×`;
    if (choice === 'by-hand') return t('story.byHand');
    if (choice === 'explain-scaled') return `${t('story.speed.explain.short')} ${speed}×`;
    return t(isNarrow && choice === value ? 'story.speed.explain.short' : 'story.speed.explain');
  };
  const choose = (choice: Choice): void => {
    if (isByHand !== (choice === 'by-hand')) actByKey('byHand');
    if (choice === 'by-hand' || choice === 'explain-scaled') return;
    if (hasPaces) setExplaining(typeof choice !== 'number');
    setSpeed(typeof choice === 'number' ? choice : 1);
  };
  return (
    <BandMenu
      label={t('story.speed')}
      data-testid="speed"
      style={isExplained || isByHand ? { width: `${textWidth(say(value), 1, true) + padding}em` } : undefined}
      value={value}
      values={hasByHand ? [...paces, 'by-hand' as const] : paces}
      testIdOf={(choice) => (choice === 'by-hand' ? choice : undefined)}
      say={say}
      choose={choose}
    />
  );
}
