import { Fragment, type JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import type { CauseLine } from './cause-line';
import { Mark } from './mark';
import { At } from './pieces';
import type { PlacedCause } from './place-cause';
import type { Point } from './ways';

/** What a decision rests on, large: on the card that decides, or in a callout that points at it. */
export function CauseBox({ cause }: { readonly cause: PlacedCause }): JSX.Element {
  const words = useWords();
  const { line, name } = cause;
  const { large, small } = line;
  const below = { className: 'cause-label', y: round(large * 0.2 + small * 0.88), fontSize: round(small) };
  return (
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a group of an SVG is not interactive.
    <g
      role="img"
      aria-label={words('story.cause.spoken', { name, cause: spoken(line) })}
      textAnchor="middle"
      data-testid="cause"
    >
      <path className="cause-plate" d={outline(cause)} />
      <At x={cause.x + line.width / 2} y={cause.y + line.height / 2 + large * 0.28 - small * 0.52}>
        {line.columns.map(({ shows, size, label, isFaint, x }) => (
          <Fragment key={x}>
            {typeof shows === 'string' ? (
              <text className={`cause-value${isFaint ? ' is-faint' : ''}`} x={round(x)} fontSize={round(size)}>
                {shows}
              </text>
            ) : (
              <At x={x} y={-large * 0.31}>
                <Mark {...shows} height={round(size)} />
              </At>
            )}
            {label !== '' && (
              <text x={round(x)} {...below}>
                {label}
              </text>
            )}
          </Fragment>
        ))}
        {line.note !== '' && <text {...below}>{line.note}</text>}
      </At>
    </g>
  );
}

/** The line from a callout to its card. Draw it before the messages, so that it covers none of their labels. */
export function CausePointer({ cause }: { readonly cause: PlacedCause | null }): JSX.Element | null {
  const notch = cause && notchOf(cause);
  if (!notch || !cause.tip) return null;
  return <line className="cause-plate" x1={notch.x} y1={notch.y} x2={round(cause.tip.x)} y2={round(cause.tip.y)} />;
}

const round = (value: number): number => Math.round(value * 10) / 10;

function spoken({ columns, note }: CauseLine): string {
  const aside = (text: string): string => (text === '' ? '' : ` (${text})`);
  const parts = columns.map(({ shows, label }) => (typeof shows === 'string' ? shows : shows.label) + aside(label));
  return parts.join(' ') + aside(note);
}

const corner = 8;

/** The point of the notch in the lower edge of a callout, between its corners. */
const notchOf = ({ x, y, line, tip }: PlacedCause): Point | null =>
  tip && {
    x: Math.round(Math.max(x + 2 * corner, Math.min(tip.x, x + line.width - 2 * corner))),
    y: Math.round(Math.min(tip.y, y + line.height + corner)),
  };

/** A box with round corners. */
function outline(cause: PlacedCause): string {
  const { x, y, line } = cause;
  const [left, top, right, bottom] = [
    Math.round(x),
    Math.round(y),
    Math.round(x + line.width),
    Math.round(y + line.height),
  ];
  const turn = (dx: number, dy: number): string => `a${corner} ${corner} 0 0 1 ${dx * corner} ${dy * corner}`;
  const notch = notchOf(cause);
  const pointer = notch ? `H${notch.x + corner}L${notch.x} ${notch.y}L${notch.x - corner} ${bottom}` : '';
  const upper = `M${left} ${top + corner}${turn(1, -1)}H${right - corner}${turn(1, 1)}`;
  return `${upper}V${bottom - corner}${turn(-1, 1)}${pointer}H${left + corner}${turn(-1, -1)}z`;
}
