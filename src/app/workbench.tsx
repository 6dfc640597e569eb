import { type JSX, useMemo } from 'react';
import { BenchBar, StopsButton } from '../features/workbench/ui/bench-bar';
import { CommandLine } from '../features/workbench/ui/command-box/command-line';
import { InvariantsLine } from '../features/workbench/ui/invariants/invariants-line';
import { NearTime } from '../features/workbench/ui/near-time';
import { Tools } from '../features/workbench/ui/tools';
import { Band } from '../ui/band/band';
import { useShownView } from '../ui/band/shown-view';
import { NoticeLine, useIsNoticed } from '../ui/caption/notice-line';
import { RunHeader } from '../ui/controls/header/run-header';
import { compactMeasures, useMeasures } from '../ui/layout/measures';
import { StoryPage } from '../ui/story-page';
import { StoryPart } from '../ui/story-part';
import { Answer, EventList, Inspector, WhyPanel } from './late-parts';
import './workbench.css';
import '../ui/compact.css';

/** The widths of the inspector and of the events, and the height of the stage, in units of the page. Also in workbench.css. */
const [columns, stageHeight] = [300 + 340, 558];
/** The sky and the disks are higher than those of two runs side by side. */
const [cardTop, fullCard] = [256, { memory: 60, disk: 74 }];
const headHeight = 54;
/** Two lines of text between the controls and the view. Also in workbench.css. */
const noticeHeight = 42;

/** The same run, nearer: the inspector, events, commands, and time at an even scale. */
export function Workbench(): JSX.Element {
  const page = useMeasures(false);
  const isNoticed = useIsNoticed();
  const stage = compactMeasures(page.width - columns, stageHeight);
  const view = useShownView();
  const height = page.height - headHeight - stageHeight - (isNoticed ? noticeHeight : 0);
  const below = useMemo(
    () => ({ ...compactMeasures(page.width, height), band: { top: 0, view } }),
    [page, height, view],
  );
  if (page.kind === 'phone')
    return (
      <>
        <StoryPage answer={Answer} />
        <div className="story bench" data-kind="phone">
          <InvariantsLine />
          <Details />
          <CommandLine />
          <Tools />
        </div>
      </>
    );
  return (
    <div className="story bench" data-kind="laptop" data-testid="workbench-page">
      <RunHeader />
      <main className="bench-stage">
        <StoryPart
          measures={{ ...stage, card: { ...stage.card, top: cardTop }, fullCard, band: { top: stageHeight, view } }}
          answer={Answer}
        >
          <InvariantsLine />
        </StoryPart>
        <div className="bench-commands">
          <CommandLine />
          <StopsButton />
        </div>
      </main>
      <Details tools={<Tools />} />
      <footer className="bench-time">
        {isNoticed ? <NoticeLine /> : null}
        <Band measures={below} time={(box) => <NearTime box={box} />}>
          <BenchBar />
        </Band>
      </footer>
    </div>
  );
}

function Details({ tools }: { readonly tools?: JSX.Element }): JSX.Element {
  return (
    <>
      <div className="bench-inspector">
        <Inspector />
      </div>
      <div className="bench-events">
        {tools}
        <EventList />
        <div id="why" tabIndex={-1}>
          <WhyPanel />
        </div>
      </div>
    </>
  );
}
