import type { JSX, ReactNode } from 'react';
import { edgesOf } from './band/use-band';
import { StoryTalk, type StoryTalkProps } from './caption/story-talk';
import type { Measures } from './layout/measures';
import { StoryStage } from './stage/story-stage';
import { MeasuresContext } from './use-story';
import './story.css';

interface StoryPartProps extends StoryTalkProps {
  /** In the units of the page. */
  readonly measures: Measures;
  /** Those of the pictures, if they are magnified. */
  readonly near?: Measures;
  /** Drawn in the same units, such as the band of this run. */
  readonly children?: ReactNode;
}

/** The claim, the reason and the processes of a run in a part of the page. */
export const StoryPart = ({ measures, near = measures, children, ...talk }: StoryPartProps): JSX.Element => (
  <MeasuresContext value={measures}>
    <div className={measures.band ? 'story has-band' : 'story'} style={edgesOf(measures)} data-kind={measures.kind}>
      <StoryTalk {...talk} />
      <MeasuresContext value={near}>
        <div className="story-near">
          <StoryStage />
          {children}
        </div>
      </MeasuresContext>
    </div>
  </MeasuresContext>
);
