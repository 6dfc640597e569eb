import { type JSX, memo } from 'react';
import { isDown, isInferred, type Place } from '../../../engine/kernel/story';
import { Disk } from './card-disk';
import { Memory } from './card-memory';
import { type CardProps, stepOf } from './card-props';
import { eraClass } from './mark';
import type { Box, Row } from './row';

/** A process: memory above the line, the disk below it. */
export const Card = memo(function Card(props: CardProps): JSX.Element {
  const { box, place } = props;
  const hasDisk = place.kept !== null;
  const row = hasDisk ? props.row : { ...props.row, line: props.row.foot };
  // Seven cards in half a window need the room for text.
  const sizes = { ...props.sizes, pad: Math.min(props.sizes.pad, box.width * 0.08) };
  const top = row.top - stepOf(place, sizes);
  const isStale = (place.role === 'stale' && place.life === 'up') || isInferred(place);
  return (
    <g className={`${cardClass(place)} ${eraClass(place.era)}`}>
      {hasDisk && <path className="card-disk" d={lowerHalf(box, row)} />}
      <path className="card-memory" d={upperHalf(box, top, row.line, !hasDisk)} />
      {isStale && <path className="card-hatch" d={hatching(box, top, row.line)} />}
      <Memory {...props} {...{ row, sizes, top }} />
      {box.id === props.markedDisk && <path className="card-outline" d={lowerHalf(box, row)} />}
      {hasDisk && <Disk {...props} sizes={sizes} />}
    </g>
  );
});

export function cardClass(place: Place): string {
  if (isInferred(place)) return 'card-stale';
  if (isDown(place) || place.life === 'unknown') return 'card-down';
  return place.life === 'paused' ? 'card-paused' : `card-${place.role}`;
}

const cornerOf = ({ width }: Box): number => Math.min(12, width / 4);

function upperHalf(box: Box, top: number, line: number, isWhole: boolean): string {
  const [x, width, c] = [box.x, box.width, cornerOf(box)];
  const foot = isWhole
    ? `V${line - c}a${c} ${c} 0 0 1 -${c} ${c}H${x + c}a${c} ${c} 0 0 1 -${c} -${c}`
    : `V${line}H${x}`;
  return `M${x} ${top + c}a${c} ${c} 0 0 1 ${c} -${c}H${x + width - c}a${c} ${c} 0 0 1 ${c} ${c}${foot}z`;
}

function lowerHalf(box: Box, { line, bottom }: Row): string {
  const [x, width, c] = [box.x, box.width, cornerOf(box)];
  return `M${x} ${line}V${bottom - c}a${c} ${c} 0 0 0 ${c} ${c}H${x + width - c}a${c} ${c} 0 0 0 ${c} -${c}V${line}z`;
}

/** Slanted lines. An SVG pattern would need an id that is unique on the page. */
export function hatching({ x, width }: Box, top: number, line: number): string {
  const [left, right, height] = [x + 3, x + width - 3, line - top];
  let path = '';
  for (let foot = left - height + 16; foot < right - 6; foot += 12) {
    const [from, to] = [Math.max(foot, left), Math.min(foot + height - 2, right)];
    path += `M${from} ${line - (from - foot)}L${to} ${line - (to - foot)}`;
  }
  return path;
}
