import { type CSSProperties, type JSX, useMemo } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { chooseView } from '../../state/page/chosen-view';
import { usePlayer } from '../../state/player/use-player';
import { useStoryMeasures } from '../use-story';
import { StoryTime, type StoryTimeProps } from '../views/time/story-time';
import { useTimeLayout } from '../views/time/use-lanes';
import { BandMenu } from './band-menu';
import type { Box } from './box';
import { ChapterSlider } from './chapter-slider';
import { useShownView } from './shown-view';
import { ViewPane } from './view-pane';
import { offeredViews } from './views';
import './band.css';

interface SmallBandProps extends Pick<StoryTimeProps, 'shared'> {
  /** How much larger the units of this stage are than those of the page, in which views are drawn. */
  readonly magnified?: number;
}

/** The band where the tabs have no room: a menu chooses the view, and the time line needs no second slider. */
export function SmallBand({ shared, magnified = 1 }: SmallBandProps): JSX.Element {
  const t = useWords();
  const measures = useStoryMeasures();
  const { width, height, margin } = measures;
  const view = useShownView();
  const names = offeredViews(usePlayer(({ entry }) => entry));
  const { top, type } = useTimeLayout(measures);
  const bar = 1.8 * type.duration;
  const box = useMemo(
    (): Box => ({
      left: margin * magnified,
      top: (top + bar) * magnified,
      width: (width - 2 * margin) * magnified,
      height: (height - top - bar) * magnified,
    }),
    [width, height, margin, top, bar, magnified],
  );
  const place = {
    '--band-top': top,
    '--bar-height': bar,
    '--margin': margin,
    '--band-size': type.duration,
    '--magnified': magnified,
  } as CSSProperties;
  const isTime = view === 'time';
  return (
    <>
      {isTime && <StoryTime shared={shared} firstLabel={margin + 4.6 * type.duration} />}
      <div className={isTime ? 'band is-small is-clear' : 'band is-small'} style={place} data-testid="band">
        <div className="band-bar">
          <BandMenu
            label={t('story.views')}
            value={view}
            values={names}
            say={(name) => t(`story.view.${name}`)}
            choose={(name) => chooseView(name)}
          />
          {!isTime && <ChapterSlider most={3} />}
        </div>
        {!isTime && <ViewPane view={view} box={box} />}
      </div>
    </>
  );
}
