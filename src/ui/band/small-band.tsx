import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { viewFacts } from '../../engine/story/view-facts';
import { chooseView } from '../../state/page/chosen-view';
import { usePlayer } from '../../state/player/use-player';
import { useLayout } from '../layout/use-layout';
import { FillButton } from '../views/fill-button';
import { StoryTime, type StoryTimeProps } from '../views/time/story-time';
import { BandMenu } from './band-menu';
import { BandNotice } from './band-notice';
import { ChapterSlider } from './chapter-slider';
import { useShownView } from './shown-view';
import { ViewPane } from './view-pane';
import { listedViews } from './views';
import './band.css';

/** The band where the tabs have no room: a menu chooses the view, and the time line needs no second slider. */
export function SmallBand(): JSX.Element {
  const t = useWords();
  const { boxes, parts } = useLayout();
  const view = useShownView();
  const entry = usePlayer((state) => state.entry);
  const names = listedViews(entry);
  const isTime = viewFacts[view].isTimeLine;
  return (
    <div className={isTime ? 'band is-small is-clear' : 'band is-small'} data-testid="band">
      <div className="band-bar">
        <BandMenu
          label={t('story.views')}
          value={view}
          values={names}
          say={(name) => t(`story.view.${name}`)}
          choose={(name) => chooseView(name, entry)}
        />
        {!isTime && <ChapterSlider most={3} />}
        {!isTime && parts.claim && <FillButton />}
      </div>
      {!isTime && <ViewPane view={view} box={boxes.view} />}
      <BandNotice />
    </div>
  );
}

/** In heights of the controls. */
const menuWidth = 2.6;

/** The time line behind a small band. The names of its periods begin after the menu. */
export function SmallBandTime({ shared }: Pick<StoryTimeProps, 'shared'>): JSX.Element {
  const { boxes, margin, stageZoom } = useLayout();
  return <StoryTime shared={shared} firstLabel={(margin + menuWidth * boxes.controls.height) / stageZoom} />;
}
