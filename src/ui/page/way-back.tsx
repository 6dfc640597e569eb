import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { usePage } from '../../state/page/use-page';
import { hasMadePoint } from '../../state/page/way-back';
import { usePlayer } from '../../state/player/use-player';
import { Button } from '../controls';
import { useWayBack } from '../hooks/use-way-back';
import { useIsOver } from '../layout/use-story';

/** A projector has no head with this link. So it appears at the end of the run. */
export function WayBack(): JSX.Element | null {
  const t = useWords();
  const way = useWayBack();
  const origin = usePage(({ where }) => where.origin);
  const isAtPoint = usePlayer((state) => hasMadePoint(state, origin));
  return (useIsOver() || isAtPoint) && way !== null ? (
    <Button kind="primary" className="presenter-back" onClick={way.go}>
      {t(way.labelId === 'check.back' ? 'check.onward' : way.labelId)}
    </Button>
  ) : null;
}
