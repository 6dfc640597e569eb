import type { ComponentProps, JSX, PropsWithChildren } from 'react';
import { usePresenting } from '../state/page/talk/presenting';
import { HandSwitch } from './actions/by-hand/hand-switch';
import { Band } from './band/band';
import { Speed } from './band/speed';
import { edgesOf, useBandMeasures } from './band/use-band';
import { EditStart } from './builder/edit-start';
import { StoryTalk } from './caption/story-talk';
import { RunHeader } from './controls/header/run-header';
import { useMeasures } from './layout/measures';
import { useAddOns } from './panels/add-ons';
import { StoryStage } from './stage/story-stage';
import { useLife } from './use-life';
import { MeasuresContext } from './use-story';
import { BranchChip } from './views/time/branch-chip';
import { PlayButtons } from './views/time/time-buttons';
import './story.css';

/** One claim, one reason, the processes, and the band. A speaker moves on with keys, so a projector has no buttons for that. */
export function StoryPage({ answer, children }: PropsWithChildren<ComponentProps<typeof StoryTalk>>): JSX.Element {
  const isPresenting = usePresenting((now) => now.isOn);
  const measures = useBandMeasures(useMeasures(isPresenting));
  useLife();
  const Tools = useAddOns()?.Tools;
  return (
    <MeasuresContext value={measures}>
      <div className="story has-band" style={edgesOf(measures)} data-kind={measures.kind} data-testid="story">
        <RunHeader />
        <main>
          <StoryTalk answer={answer} />
          <StoryStage />
          <Band measures={measures}>
            {measures.kind !== 'projector' && (
              <>
                <PlayButtons />
                <Speed />
                <HandSwitch />
                <BranchChip />
              </>
            )}
            {measures.kind === 'projector' && <EditStart />}
          </Band>
          {Tools && <Tools />}
          {children}
        </main>
      </div>
    </MeasuresContext>
  );
}
