import { type JSX, memo } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { currentTrace } from '../../../engine/runs/selectors';
import { instantOf } from '../../../engine/runs/timeline';
import { usePlayer, useThrottledPlayer } from '../../../state/player/use-player';
import { describeLane } from './describe-lane';
import type { LanesProps } from './past-time';
import { laneTop } from './time-layout';

/** An invisible image over each lane, whose name describes it to a screen reader. */
export const SpokenLanes = memo(function SpokenLanes({ telling, marks, layout }: LanesProps): JSX.Element {
  const t = useWords();
  const now = useThrottledPlayer((state) => instantOf(currentTrace(state), state.step));
  const { processes } = usePlayer((state) => currentTrace(state).setup);
  const portrait = usePlayer(({ entry }) => entry.portrait);
  return (
    <g fill="none">
      {telling.lanes.map((lane, i) => {
        const drawn = {
          name: processes[i]?.name ?? '',
          lane,
          marks: marks.filter((mark) => mark.lane === i),
          cuts: telling.cuts,
          next: processes[i + 1],
        };
        return (
          // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a rect is not interactive.
          <rect
            key={lane.id}
            role="img"
            aria-label={describeLane(drawn, now, t, portrait)}
            y={laneTop(layout, i)}
            width={layout.right}
            height={layout.bar}
          />
        );
      })}
    </g>
  );
});
