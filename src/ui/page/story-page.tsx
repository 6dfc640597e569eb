import type { CSSProperties, JSX, PropsWithChildren } from 'react';
import { usePresenting } from '../../state/page/talk/presenting';
import { ActButtons } from '../actions/buttons/act-buttons';
import { Speed } from '../band/speed';
import { usePlayParts } from '../band/use-run-parts';
import { EditStart } from '../builder/edit-start';
import type { StoryTalkProps } from '../caption/story-talk';
import { SkipToRun } from '../controls/skip-link';
import { RunHeader } from '../header/run-header';
import { VariantLine } from '../header/variant-line';
import { useLife } from '../hooks/use-life';
import { pageBox, playKind } from '../layout/layout-of';
import { useMeasures } from '../layout/measures';
import { useLayoutOf } from '../layout/use-layout';
import { MeasuresContext } from '../layout/use-story';
import { BranchChip } from '../views/time/branch-chip';
import { PlayButtons } from '../views/time/time-buttons';
import { RunFrame } from './run-frame';

/** One claim, one reason, the processes, and the band. A speaker moves on with keys, so a projector has no buttons for that. */
export function StoryPage({ answer, children }: PropsWithChildren<StoryTalkProps>): JSX.Element {
  const isPresenting = usePresenting((now) => now.isOn);
  const page = useMeasures(isPresenting);
  const { kind } = page;
  const layout = useLayoutOf({ box: pageBox(page), kind: playKind(page), parts: usePlayParts(page) });
  useLife('live', isPresenting);
  const buttons =
    kind === 'projector' ? (
      <EditStart />
    ) : (
      <>
        <PlayButtons />
        {layout.handheld?.hasTabs !== false && <Speed offersByHand />}
        {kind !== 'phone' && <BranchChip />}
      </>
    );
  return (
    <MeasuresContext value={page}>
      <div
        className="story has-band"
        style={{ '--run-end': layout.bottom } as CSSProperties}
        data-kind={kind}
        data-testid="story"
      >
        {!isPresenting && <SkipToRun />}
        <RunHeader />
        <main>
          <RunFrame
            layout={layout}
            aboveStage={<VariantLine />}
            shortcuts={<ActButtons />}
            talk={{ answer }}
            band={{ buttons, isEditable: true }}
          >
            {children}
          </RunFrame>
        </main>
      </div>
    </MeasuresContext>
  );
}
