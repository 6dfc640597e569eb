import type { JSX, SVGProps } from 'react';
import { eraClass } from '../../stage/mark';
import { translateTo } from '../../stage/ways';
import type { Slot } from './queue-layout';

interface QueuesProps {
  readonly slots: readonly Slot[];
  /** Makes a slot a button. A printed picture has none. */
  readonly button?: (slot: Slot) => SVGProps<SVGGElement>;
}

/** The messages that wait for the user's choice. */
export const Queues = ({ slots, button }: QueuesProps): JSX.Element[] =>
  slots.map((slot) => {
    const { key, lines, era, className, width, height, font } = slot;
    return (
      <g key={key} className={`queued ${className} ${eraClass(era)}`} transform={translateTo(slot)} {...button?.(slot)}>
        <rect
          className="token-plate"
          x={-width / 2}
          y={-height / 2}
          width={width}
          height={height}
          rx={height / 2 / lines.length}
        />
        {lines.map((line, i) => (
          <text
            key={line}
            className="token-text"
            y={font * (0.345 + 1.1 * (i - (lines.length - 1) / 2))}
            fontSize={font}
          >
            {line}
          </text>
        ))}
      </g>
    );
  });
