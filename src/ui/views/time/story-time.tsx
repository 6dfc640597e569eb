import { type JSX, useMemo, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { secondAt } from '../../../engine/story/reading';
import type { Scene } from '../../../engine/story/telling';
import { usePage } from '../../../state/page/use-page';
import type { ToldRun } from '../../../state/player/story/told-run';
import { usePlayer } from '../../../state/player/use-player';
import { late } from '../../late/late';
import { useScene, useStoryMeasures, useToldRun } from '../../layout/use-story';
import { useAddOns } from '../add-ons';
import { LaneWords } from './lane-words';
import { hasAlarm, newBarLength } from './new-bars';
import { PastTime } from './past-time';
import { PeriodLabels } from './period-labels';
import { PresentTime } from './present-time';
import { readablePart, sharedPart, timeScale } from './time-scale';
import { useLanes, useTimeLayout } from './use-lanes';
import './time.css';

/** The clock and the chapters that decide the scale, if two time lines share it. */
export interface SharedTime extends Pick<ToldRun, 'reading' | 'chapters'> {
  readonly scene: Scene | null;
  readonly hasAlarm: boolean;
}

/** Only the checker finds a decision. The time line works without the marks, so a failed download shows no error. */
const DecidedMarks = late(
  async () => (await import('./decided-marks')).DecidedMarks,
  () => null,
);

const hintSeconds = 10;

export interface StoryTimeProps {
  readonly shared?: SharedTime | undefined;
  /** Where the names of the periods can begin, if something stands before them. */
  readonly firstLabel?: number | undefined;
}

/** Time: one lane for each process. Drag it to go to another instant. */
export function StoryTime({ shared, firstLabel }: StoryTimeProps): JSX.Element {
  const measures = useStoryMeasures();
  const run = useToldRun();
  const scene = useScene();
  const addOns = useAddOns();
  const layout = useTimeLayout(measures, addOns);
  const { reading, ...told } = shared ?? { ...run, scene, hasAlarm: hasAlarm(run) };
  const second = secondAt(reading, told.scene?.at ?? 0);
  const fresh = shared ? sharedPart(shared, second) : readablePart({ reading, ...told }, second, layout);
  // While you drag, the scale must stay the same. Otherwise time would move away under the pointer.
  const [held, hold] = useState<readonly [number, number] | null>(null);
  const [from, to] = held ?? fresh;
  const [left, right] = [layout.left, layout.right - (told.hasAlarm ? newBarLength : 0)];
  const scale = useMemo(() => timeScale(reading, [from, to], { left, right }), [reading, from, to, left, right]);
  const lanes = useLanes(scale, layout);
  const hasDecision = usePage(({ decision }) => decision !== null);
  const t = useWords();
  // The first run says what the lanes are. The runs of the other first questions begin by saying how to read them.
  const entrance = usePlayer(({ scenario }) => scenario.parts.fields.entrance);
  const isEarly = second < secondAt(reading, run.opening?.at ?? 0) + hintSeconds;
  const hint =
    shared || !entrance ? '' : entrance === '1' ? t('story.time.hint') : isEarly ? t('story.time.scale') : '';
  return (
    <>
      <PastTime {...lanes} Overlay={addOns?.Lanes ?? LaneWords} />
      <PresentTime {...lanes} chapters={run.chapters} hint={hint} hold={(isHeld) => hold(isHeld ? [from, to] : null)}>
        <PeriodLabels
          periods={run.telling.periods}
          scale={scale}
          layout={firstLabel ? { ...layout, firstLabel } : layout}
        />
        {hasDecision && <DecidedMarks {...lanes} />}
      </PresentTime>
    </>
  );
}
