import { type JSX, type ReactNode, useMemo } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { currentTrace } from '../../../engine/runs/selectors';
import { isNote } from '../../../engine/story/notes';
import { momentsIn } from '../../../state/page/compare/lock-step';
import { usePair } from '../../../state/page/use-page';
import { headingIn } from '../../../state/player/heading';
import { usePlayer } from '../../../state/player/use-player';
import { useShownView } from '../../../ui/band/shown-view';
import { SmallBand } from '../../../ui/band/small-band';
import { ProtocolName } from '../../../ui/caption/protocol-name';
import type { Measures } from '../../../ui/layout/measures';
import { RulesOffLine, usePlayedRules } from '../../../ui/stage/rules-off';
import { StoryStage } from '../../../ui/stage/story-stage';
import { MeasuresContext, useIsOver, useScene } from '../../../ui/use-story';
import type { SharedTime } from '../../../ui/views/time/story-time';
import './short-story.css';

interface ShortStoryProps {
  readonly page: Measures;
  /** Of the picture, in the units of the page. */
  readonly height: number;
  readonly time?: SharedTime | undefined;
  /** Two runs that differ only in a rule show their cards instead of their time, because their disks matter. */
  readonly hasCards?: boolean;
  readonly children?: ReactNode;
}

const tallView = 410;

/** A run with only one picture below its claim and its reason. So two runs fit into a frame or on a phone. */
export function ShortStory({ page, height: usual, time, hasCards = false, children }: ShortStoryProps): JSX.Element {
  const t = useWords();
  // A phone scrolls, so it can give a diagram the height that it needs.
  const isTall = !['time', 'logs'].includes(useShownView()) && page.kind === 'phone' && !hasCards;
  const height = isTall ? tallView : usual;
  const scene = useScene();
  const count = usePlayer((state) => currentTrace(state).setup.processes.length);
  const rules = usePlayedRules();
  const claim = scene?.claim;
  const summary = usePlayer((state) => headingIn(state.scenario, state.language).summary);
  const isAboutRule = usePair((pair) => pair !== null && momentsIn(pair).length > 0);
  // A note says why the run is safe, and there is no room for both.
  const isSummed = useIsOver() && isAboutRule && claim?.tone === 'plain' && !isNote(claim) && summary !== '';
  const measures = useMemo(() => (hasCards ? stageOf : timeOf)(page, height, count), [page, height, count, hasCards]);
  return (
    <div className="short" data-cards={hasCards || undefined}>
      <div className="short-says">
        {!hasCards && (
          <p className="short-protocol">
            <ProtocolName />
          </p>
        )}
        {children}
        {!hasCards && <RulesOffLine {...rules} />}
        <h1 className={claim?.tone === 'broken' ? 'is-broken' : undefined} data-testid="claim">
          {claim === undefined ? null : t(claim.says.id, claim.says.values)}
        </h1>
        <p>{isSummed ? <strong>{summary}</strong> : claim?.because && t(claim.because)}</p>
      </div>
      <div className="short-time" style={{ height: `calc(${height} * var(--u))` }}>
        <MeasuresContext value={measures}>
          {hasCards ? (
            <div className="story-near">
              <StoryStage />
            </div>
          ) : (
            <SmallBand shared={time} />
          )}
        </MeasuresContext>
      </div>
    </div>
  );
}

/** The stage of a phone. A frame magnifies it, as short-story.css does. */
function stageOf(page: Measures, room: number): Measures {
  const [width, height] = page.kind === 'phone' ? [page.width, room] : [720 / 1.28, room / 1.28];
  const card = { top: height - 144, memory: 70, disk: 72 };
  return {
    ...page,
    kind: 'phone',
    width,
    height,
    margin: 16,
    gap: 6,
    sky: { top: 0, turn: 14 },
    card,
    fullCard: card,
  };
}

const widestPitch = 60;

/** The lanes share the whole height. The widths are also in short-story.css. */
function timeOf(page: Measures, height: number, count: number): Measures {
  const { kind, width, margin, time } = page;
  // The layout of the time line gives five lanes their pitch, and shrinks more of them.
  const pitch = Math.min(widestPitch, (height - time.head) / count) * Math.max(1, count / 5);
  return {
    ...page,
    // The knob of the playhead needs a margin.
    ...{ width: kind === 'phone' ? width - 2 * margin : 720, height, margin: 12 },
    time: { top: 0, head: time.head, pitch, bar: pitch * 0.68 },
  };
}
