import type { JSX, ReactNode } from 'react';
import { MainView } from '../../../ui/band/main-view';
import { Frame } from '../../../ui/layout/frame';
import { pageBox } from '../../../ui/layout/layout-of';
import { stageParts } from '../../../ui/layout/parts';
import { useLayoutOf } from '../../../ui/layout/use-layout';
import { useStoryMeasures } from '../../../ui/layout/use-story';
import { StoryStage } from '../../../ui/page/story-stage';
import type { Exercise } from '../model/exercise';

interface ExerciseFrameProps {
  readonly exercise: Exercise;
  /** Whether the run leaves room on its right for the figure of the answer. */
  readonly isNarrow?: boolean;
  readonly children: ReactNode;
}

/** Of the page's width, as in `figure/exercise-figure.css`. */
const narrowShare = 0.67;

/** An exercise has the parts of a run, but fills them itself: its question is the claim, and its answers stand in the band. */
export function ExerciseFrame({ exercise: { entry, kind }, isNarrow, children }: ExerciseFrameProps): JSX.Element {
  const page = useStoryMeasures();
  const box = pageBox(page);
  const mainView = entry.mainView !== undefined;
  const layout = useLayoutOf({
    // On a phone, the page grows with the exercise.
    box:
      page.kind === 'phone'
        ? { ...box, height: undefined }
        : { ...box, width: box.width * (isNarrow ? narrowShare : 1) },
    kind: page.kind,
    parts: { ...stageParts, mainView, verbs: !mainView || kind === 'server', view: { name: 'time' } },
  });
  return <Frame layout={layout}>{children}</Frame>;
}

export const ExerciseStage = (): JSX.Element => (
  <>
    <MainView />
    <StoryStage isNumbered />
  </>
);
