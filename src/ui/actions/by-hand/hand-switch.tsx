import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { isByHandNow } from '../../../state/player/run/by-hand';
import { usePlayer } from '../../../state/player/use-player';
import { Button } from '../../controls';
import './by-hand.css';

/** A run that was observed in real logs has no choices. */
export function HandSwitch(): JSX.Element | null {
  const t = useWords();
  const isOn = usePlayer(isByHandNow);
  const actByKey = usePlayer((state) => state.actByKey);
  const isObserved = usePlayer(({ entry }) => entry.continued !== undefined);
  return isObserved ? null : (
    <Button
      kind={isOn ? 'primary' : 'quiet'}
      className="hand-switch"
      aria-pressed={isOn}
      aria-keyshortcuts="h"
      onClick={() => actByKey('byHand')}
      data-testid="by-hand"
    >
      {t('story.byHand')}
    </Button>
  );
}
