import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { putBeside } from '../../../state/page/compare/put-beside';
import { formerRun, type Workshop } from '../../../state/page/compare/second-run';
import { usePageStore } from '../../../state/page/use-page';
import { isChanged } from '../../../state/player/branches/branches';
import { isByHandNow } from '../../../state/player/run/by-hand';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { HandSwitch } from '../../../ui/actions/by-hand/hand-switch';
import { Button } from '../../../ui/controls';
import { useStoryMeasures } from '../../../ui/layout/use-story';
import { outlines, Sign } from '../../../ui/views/time/time-buttons';

/** Always visible: whether the run is paused, and in a run that the user has changed, a comparison with the one before. */
export function PresenterSigns({ workshop }: { readonly workshop: Workshop }): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const page = usePageStore();
  const { kind } = useStoryMeasures();
  const isPlaying = usePlayer((state) => state.isPlaying);
  const isByHand = usePlayer(isByHandNow);
  const compare = (): void => putBeside(page, formerRun(player.getState(), workshop), workshop);
  return (
    <div className="presenter-signs">
      {usePlayer(isChanged) && !isByHand ? <Button onClick={compare}>{t('presenter.compare')}</Button> : null}
      {isByHand && kind !== 'phone' && <HandSwitch />}
      {isPlaying || isByHand || kind === 'phone' ? null : (
        <span className="button primary" style={{ pointerEvents: 'none' }}>
          <Sign outline={outlines.pause} />
          {t('story.time.paused')}
        </span>
      )}
    </div>
  );
}
