import { type JSX, memo } from 'react';
import { shallow } from 'zustand/shallow';
import { isDown, isInferred, type Place } from '../../engine/contract/story';
import type { ScaledRing } from '../../engine/story/rings';
import { textWidth } from '../../engine/text/text-width';
import { Disk, diskPad } from './card-disk';
import { CardFooter } from './card-footer';
import { Memory } from './card-memory';
import type { CardProps } from './card-props';
import { WrappedWords } from './card-wrapped';
import { dialOf, memoryOf } from './dial';
import { paintOf } from './era-colour';
import { eraClass } from './mark';
import { RingedName } from './ring';
import type { Box, Row } from './row';
import { DiskMark } from './timing-marks';

interface NamedProps extends CardProps {
  readonly name: string;
  readonly ring: ScaledRing | null;
  readonly now: number;
  /** With 2, its disk takes twice as long as in the setup. */
  readonly diskSlowness?: number | undefined;
}

/** A process: its memory above, and its disk below. */
export function Card({ name, ring, now, diskSlowness = 1, ...props }: NamedProps): JSX.Element {
  const { box, row, place, face } = props;
  const { top, bottom } = memoryOf(props);
  const isStale = (place.role === 'stale' && place.life === 'up') || isInferred(place);
  // Processes of different kinds have the same numbers, so the letter stays while it has room.
  const short = row.form === 'column' && box.width < (face.footer ? 36 : 56) ? name.replace(/^\D+(?=\d)/, '') : name;
  const dial = dialOf(props);
  // A long name would be too small inside the ring.
  const longName = face.footer && /^\D\D/.test(short) && textWidth(short, 13, true) > dial.radius * 1.45 ? name : '';
  const label = longName === '' ? short : name.replace(/^(.)\D+/u, '$1');
  return (
    <g className={`${face.look ? `card-${face.look}` : cardClass(place)} ${eraClass(paintOf(place))}`}>
      {place.kept !== null && <path className="card-disk" d={lowerHalf(box, row)} />}
      <rect className="card-memory" x={box.x} y={top} width={box.width} height={bottom - top} rx={cornerOf(box)} />
      {isStale && <path className="card-hatch" d={hatching(box, top, bottom)} />}
      <RingedName name={label} dial={dial} ring={ring} era={paintOf(place)} now={now} />
      <Contents {...props} longName={longName} />
      {diskSlowness !== 1 && place.kept !== null && <DiskMark {...props} slowness={diskSlowness} />}
      {face.footer && <CardFooter {...props} footer={face.footer} ring={ring} now={now} />}
    </g>
  );
}

/** Laying out the words takes the most time, and most steps change only one card. */
const Contents = memo(
  function Contents(props: CardProps & { readonly longName: string }): JSX.Element {
    const { box, row, place, face } = props;
    if (face.footer) return <WrappedWords {...props} />;
    const sizes = { ...props.sizes, pad: diskPad(props) };
    return (
      <>
        <Memory {...props} />
        {box.id === props.markedDisk && <path className="card-outline" d={lowerHalf(box, row)} />}
        {place.kept !== null && <Disk {...props} sizes={sizes} />}
      </>
    );
  },
  (a, b) =>
    shallow(
      { ...a, face: JSON.stringify(a.face), log: JSON.stringify(a.log) },
      { ...b, face: JSON.stringify(b.face), log: JSON.stringify(b.log) },
    ),
);

export function cardClass(place: Place): string {
  if (isInferred(place)) return 'card-stale';
  if (isDown(place) || place.life === 'unknown') return 'card-down';
  return place.life === 'paused' ? 'card-paused' : `card-${place.role}`;
}

const cornerOf = ({ width }: Box): number => Math.min(12, width / 4);

/** It reaches up into the round corners of the upper half. */
function lowerHalf(box: Box, { line, bottom }: Row): string {
  const [x, width, c] = [box.x, box.width, cornerOf(box)];
  const foot = `V${bottom - c}a${c} ${c} 0 0 0 ${c} ${c}H${x + width - c}a${c} ${c} 0 0 0 ${c} -${c}`;
  return `M${x} ${line}${foot}V${line - c}a${c} ${c} 0 0 1 -${c} ${c}H${x + c}a${c} ${c} 0 0 1 -${c} -${c}z`;
}

/** Slanted lines. An SVG pattern would need an id that is unique on the page. */
function hatching({ x, width }: Box, top: number, line: number): string {
  const [left, right, height] = [x + 3, x + width - 3, line - top];
  let path = '';
  for (let foot = left - height + 16; foot < right - 6; foot += 12) {
    const [from, to] = [Math.max(foot, left), Math.min(foot + height - 2, right)];
    path += `M${from} ${line - (from - foot)}L${to} ${line - (to - foot)}`;
  }
  return path;
}
