import type { JSX } from 'react';
import { Pieces } from './pieces';
import type { PlacedCause } from './place-cause';

/** The words on the disk of a narrow card reach up to its edge. So its outline runs in the gap beside it. */
const outset = 1.5;

/** Marks the card that decides. Draw it after all cards, because its plate can be wider than one. */
export function CauseOutline({
  cause: { spoken, line, outline, plate },
}: {
  readonly cause: PlacedCause;
}): JSX.Element {
  const around = plate ? { ...outline, x: outline.x - outset, width: outline.width + 2 * outset } : outline;
  return (
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a group of an SVG is not interactive.
    <g role="img" aria-label={spoken} data-testid="cause">
      <rect className="card-outline" {...around} rx={Math.min(12, outline.width / 4)} />
      {plate && <rect className="cause-plate" {...plate} rx={6} />}
      {plate && <Pieces line={line} x={plate.x + (plate.width - line.width) / 2} y={plate.y + plate.height / 2} />}
    </g>
  );
}
