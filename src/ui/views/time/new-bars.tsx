import type { JSX } from 'react';
import type { ToldRun } from '../../../state/player/story/told-run';
import { usePlayer } from '../../../state/player/use-player';
import { useScene } from '../../layout/use-story';
import { barsOf } from './lanes';
import { Bars, type LanesProps } from './past-time';
import { positionOf } from './time-scale';

/** A run with an alarm leaves this much free at the end of its lanes. */
export const newBarLength = 28;

export const hasAlarm = ({ chapters }: ToldRun): boolean =>
  chapters.some(({ scenes }) => scenes.some(({ claim }) => claim.tone === 'broken'));

/**
 * The page pauses at an alarm. A bar that begins there, such as that of a second leader, would have no length yet. So all present
 * bars reach a little beyond the playhead.
 */
export function NewBars({ telling, scale, layout }: LanesProps): JSX.Element | null {
  const scene = useScene();
  const isThere = usePlayer(({ step, isPlaying }) => step === scene?.step && !isPlaying);
  if (!isThere || scene?.claim.tone !== 'broken') return null;
  const x = positionOf(scale, scene.at);
  const bars = telling.lanes.flatMap((lane, i) =>
    barsOf(lane, i, scale, layout.right)
      .filter(({ from }) => from <= x)
      .slice(-1),
  );
  if (bars.every(({ from }) => from < x)) return null;
  return (
    <g>
      <Bars bars={bars.map((bar) => ({ ...bar, from: x, to: x + newBarLength }))} layout={layout} />
    </g>
  );
}
