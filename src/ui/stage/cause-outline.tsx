import type { JSX } from 'react';
import { Pieces } from './pieces';
import type { PlacedCause } from './place-cause';

/** Marks the card that decides. Draw it after all cards, because its plate can be wider than one. */
export function CauseOutline({
  cause: { spoken, line, outline, plate },
}: {
  readonly cause: PlacedCause;
}): JSX.Element {
  return (
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a group of an SVG is not interactive.
    <g role="img" aria-label={spoken} data-testid="cause">
      <rect className="card-outline" {...outline} rx={Math.min(12, outline.width / 4)} />
      {plate && <rect className="cause-plate" {...plate} rx={6} />}
      {plate && <Pieces line={line} x={plate.x + (plate.width - line.width) / 2} y={plate.y + plate.height / 2} />}
    </g>
  );
}
