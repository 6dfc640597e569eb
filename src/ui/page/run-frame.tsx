import type { JSX, ReactNode } from 'react';
import { factsOfView } from '../../engine/story/view-facts';
import { Band, type BandProps } from '../band/band';
import { CrashPointsPane } from '../band/crash-points-pane';
import { MainView } from '../band/main-view';
import { useShownView } from '../band/shown-view';
import { SmallBand, SmallBandTime } from '../band/small-band';
import { views } from '../band/views';
import { HistoryButtons } from '../caption/history-buttons';
import { StoryTalk, type StoryTalkProps } from '../caption/story-talk';
import { Client } from '../client/client';
import { Frame, type FrameProps } from '../layout/frame';
import { MeasuresContext } from '../layout/use-story';
import { type SharedTime, StoryTime } from '../views/time/story-time';
import { type StageProps, StoryStage } from './story-stage';
import '../layout/story.css';

interface RunFrameProps extends FrameProps {
  readonly talk?: StoryTalkProps;
  /** A line between the texts and the cards. */
  readonly aboveStage?: ReactNode;
  readonly stage?: StageProps;
  /** The buttons for the usual acts. They show only if the layout has a place for them. */
  readonly shortcuts?: ReactNode;
  readonly band?: BandProps;
  /** The scale of the time line behind a menu of the views, if another run shares it. */
  readonly shared?: SharedTime | undefined;
}

/** Draws the parts that a layout has, for the run of the player around it. */
export function RunFrame({
  layout,
  isInFlow,
  talk,
  aboveStage,
  stage,
  shortcuts,
  band,
  shared,
  children,
}: RunFrameProps): JSX.Element {
  const { cards, controls, view } = layout.parts;
  const { history } = layout;
  const shownView = useShownView();
  // The Workbench has its band in another frame.
  const openView = view?.name ?? (controls === undefined ? shownView : undefined);
  const Key = openView && views[openView].Key;
  const isTime = factsOfView(view?.name).isTimeLine;
  return (
    <Frame layout={layout} isInFlow={isInFlow}>
      <MeasuresContext value={layout.around}>
        {talk && <StoryTalk {...talk} view={openView} viewKey={Key && <Key />} />}
        {history === 'headline' && <HistoryButtons />}
        {aboveStage}
      </MeasuresContext>
      <div className="story-near">
        {cards && <StoryStage {...stage} hasSky={layout.parts.messages !== false} />}
        {isTime && controls === undefined && <StoryTime />}
        {isTime && controls === 'menu' && <SmallBandTime shared={shared} />}
      </div>
      <MainView />
      <MeasuresContext value={layout.around}>
        {layout.client && <Client design={layout.client} />}
        {history === 'beforeButtons' && <HistoryButtons />}
        {layout.boxes.shortcuts.height > 0 && <div className="story-shortcuts">{shortcuts}</div>}
        {history === 'belowButtons' && <HistoryButtons />}
        {controls && (controls === 'menu' ? <SmallBand /> : <Band {...band} />)}
        {Boolean(layout.parts.crashPoints) && <CrashPointsPane box={layout.boxes.crashPoints} />}
        {children}
      </MeasuresContext>
    </Frame>
  );
}
