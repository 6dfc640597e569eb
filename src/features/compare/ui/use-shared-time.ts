import { useMemo } from 'react';
import { isAboutBoth } from '../../../engine/runs/opening';
import { currentTrace } from '../../../engine/runs/selectors';
import { lengthOf } from '../../../engine/story/reading';
import { evenReading, jointReading } from '../../../state/page/compare/joint-reading';
import type { Pair } from '../../../state/page/compare/pair';
import type { PlayerState } from '../../../state/player/contract';
import { currentScene, toldRun } from '../../../state/player/story/told-run';
import { useRun } from '../../../state/player/use-player';
import { hasAlarm } from '../../../ui/views/time/new-bars';
import type { SharedTime } from '../../../ui/views/time/story-time';

/** One scale for both time lines. The longer story decides which part is readable. */
export function useSharedTime({ runs: [first, second], crux }: Pair): SharedTime {
  const [ours, theirs] = [useRun(first, toldRun), useRun(second, toldRun)];
  const scenes = [useRun(first, currentScene), useRun(second, currentScene)];
  const leading = lengthOf(ours.reading) >= lengthOf(theirs.reading) ? 0 : 1;
  const { chapters } = [ours, theirs][leading] ?? ours;
  const isAbout = ({ scenario }: PlayerState): boolean => isAboutBoth(scenario);
  const isComparison = [useRun(first, isAbout), useRun(second, isAbout)].includes(true);
  const latency = useRun(first, (state) => currentTrace(state).setup.timing.latency[1]);
  const joint = jointReading(ours, theirs);
  const reading = useMemo(() => (isComparison && evenReading(joint, latency)) || joint, [isComparison, joint, latency]);
  // Without chapters, the scale never changes. A playhead that jumps would look like a difference between the runs.
  return {
    reading,
    chapters: crux ? [] : chapters,
    scene: scenes[leading] ?? null,
    hasAlarm: [ours, theirs].some(hasAlarm),
  };
}
