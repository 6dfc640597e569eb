import type { ComponentProps, JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Side } from '../../../engine/runs/two-runs';
import { usePresenting } from '../../../state/page/talk/presenting';
import { usePair } from '../../../state/page/use-page';
import { useRun } from '../../../state/player/use-player';
import type { AnswerType } from '../../../ui/caption/story-talk';
import { RunHeader } from '../../../ui/header/run-header';
import { useMeasures } from '../../../ui/layout/measures';
import { MeasuresContext } from '../../../ui/layout/use-story';
import { Half } from './half';
import { PairBar, PairSigns } from './pair-bar';
import { pairStyle } from './pair-heights';
import { RuleLine } from './rule-line';
import { shortRoom } from './short-room';
import { silentSide } from './silent-side';
import { useSharedTime } from './use-shared-time';
import './lock-step.css';
import './low-window.css';
import './pair-summary.css';

interface PairPageProps {
  readonly answer: AnswerType;
  /** An embedded page has texts as on a projector, no head, and a bar of this height in pixels below it. */
  readonly embeddedBar?: number;
}

const sides: readonly Side[] = [0, 1];

/** Two runs at the same instant, to see where they part. */
export function PairPage({ answer, embeddedBar = 0 }: PairPageProps): JSX.Element | null {
  const t = useWords();
  const isEmbedded = embeddedBar > 0;
  const pair = usePair((found) => found);
  const isPresenting = usePresenting((now) => now.isOn);
  const page = useMeasures(isPresenting, embeddedBar);
  if (pair === null) return null;
  const isShort = isEmbedded || page.kind === 'phone';
  const room = isEmbedded ? null : shortRoom(page);
  return (
    <MeasuresContext value={page}>
      <div
        className="story pair"
        style={pairStyle}
        data-kind={page.kind}
        data-short={isShort || undefined}
        data-low={room !== null || undefined}
        data-testid="pair"
      >
        {isEmbedded ? null : <RunHeader />}
        {pair.crux && <RuleLine runs={pair.runs} />}
        <main className="pair-runs" aria-label={t('lock-step.title')}>
          <Halves {...{ pair, page, answer, isShort, room }} />
        </main>
        {isPresenting && !isShort ? <PairSigns pair={pair} /> : <PairBar pair={pair} />}
      </div>
    </MeasuresContext>
  );
}

function Halves(props: Omit<ComponentProps<typeof Half>, 'side' | 'time' | 'isSilent'>): JSX.Element {
  const time = useSharedTime(props.pair);
  // The second run is the last to move.
  const silent = useRun(props.pair.runs[1], () => silentSide(props.pair));
  return (
    <>
      {sides.map((side) => (
        <Half key={side} side={side} time={time} isSilent={side === silent} {...props} />
      ))}
    </>
  );
}
