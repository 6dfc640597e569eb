import { type JSX, memo } from 'react';
import { eraColour, eraInk, paintOf } from '../../stage/era-colour';
import { short } from './lanes';
import type { PlacedMark } from './marks';
import { laneTop, type TimeLayout } from './time-layout';

interface MarkSignProps {
  readonly mark: PlacedMark;
  readonly layout: TimeLayout;
}

/** A vote is a circle, an entry a block. Filled: the best vote, or committed. */
export const MarkSign = memo(function MarkSign({ mark, layout }: MarkSignProps): JSX.Element {
  const { lane, x, width, token } = mark;
  const { form, label, final } = token;
  const era = paintOf(token);
  const { bar, type } = layout;
  const isVote = form === 'ballot';
  const size = isVote ? type.mark * 0.78 : type.mark;
  const line = eraInk(era);
  const fill = eraColour(era, isVote ? '' : '-mid');
  // Without epochs, a filled block would have the colour of a locked lane.
  const isFilled = final && era !== 'none';
  const edge = isFilled ? { fill, stroke: fill } : { fill: 'var(--paper)', stroke: line };
  const height = bar + 1;
  return (
    <g className="time-mark" transform={`translate(${short(x)} ${short(laneTop(layout, lane) + bar / 2)})`}>
      {isVote ? (
        <circle r={short(width / 2)} {...edge} />
      ) : (
        <rect x={short(-width / 2)} y={-height / 2} width={short(width)} height={height} rx={bar * 0.2} {...edge} />
      )}
      <text
        y={short(size * 0.35)}
        fontSize={short(size)}
        fill={isFilled ? (isVote ? 'var(--on-vote)' : 'var(--ink)') : line}
      >
        {label}
      </text>
    </g>
  );
});
