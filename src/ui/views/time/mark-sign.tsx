import { type JSX, memo } from 'react';
import { eraColour, eraInk, paintOf } from '../../stage/era-colour';
import { Mark } from '../../stage/mark';
import { short } from './lanes';
import type { PlacedMark } from './marks';
import { laneTop, type TimeLayout } from './time-layout';

interface MarkSignProps {
  readonly mark: PlacedMark;
  readonly layout: TimeLayout;
}

/** A vote is a pill, and an entry a block, which is filled once it is committed. */
export const MarkSign = memo(function MarkSign({ mark, layout }: MarkSignProps): JSX.Element {
  const { lane, x, width, token } = mark;
  const { form, label, final } = token;
  const era = paintOf(token);
  const { bar, type } = layout;
  const line = eraInk(era);
  const fill = eraColour(era, '-mid');
  // Without epochs, a filled block would have the colour of a locked lane.
  const isFilled = final && era !== 'none';
  const edge = isFilled ? { fill, stroke: fill } : { fill: 'var(--paper)', stroke: line };
  const height = bar + 1;
  return (
    <g className="time-mark" transform={`translate(${short(x)} ${short(laneTop(layout, lane) + bar / 2)})`}>
      {form === 'vote' ? (
        <Mark form={form} label={label} era={era} final={final} width={width} height={bar * 0.9} />
      ) : (
        <>
          <rect x={short(-width / 2)} y={-height / 2} width={short(width)} height={height} rx={bar * 0.2} {...edge} />
          <text y={short(type.mark * 0.35)} fontSize={short(type.mark)} fill={isFilled ? 'var(--ink)' : line}>
            {label}
          </text>
        </>
      )}
    </g>
  );
});
