import type { JSX } from 'react';
import type { Measures } from '../../layout/measures';
import { type Box, type Row, sideAt } from '../../stage/row';
import { gapAlong, sidesIn } from './gaps';
import type { Gesture } from './use-gesture';

interface GesturePictureProps {
  readonly gesture: Gesture;
  /** The place of the card that it carries. */
  readonly box: Box | undefined;
  readonly row: Row;
  readonly measures: Measures;
}

/** A gesture, and what happens if the user lets go. */
export const GesturePicture = ({ box, ...props }: GesturePictureProps): JSX.Element => (
  <svg className="story-stage" viewBox={`0 0 ${props.measures.width} ${props.measures.height}`} aria-hidden="true">
    {box === undefined ? <Stroke {...props} /> : <Carried {...props} box={box} />}
  </svg>
);

function Stroke({ gesture: { from, to }, row, measures }: Omit<GesturePictureProps, 'box'>): JSX.Element {
  const gap = gapAlong(row, from, to);
  return (
    <>
      {gap !== null && (
        <path className={gap.isCut ? 'hands-heals' : 'sky-cut'} d={`M${gap.x} ${measures.sky.top}V${row.bottom}`} />
      )}
      <path className="hands-stroke" d={`M${from.x} ${from.y}L${to.x} ${to.y}`} />
    </>
  );
}

function Carried({ gesture: { from, to, card }, box, row }: GesturePictureProps & { readonly box: Box }): JSX.Element {
  const side = sidesIn(row)[sideAt(row, to.x)] ?? [];
  const [first = box, last = box] = [side[0], side.at(-1)];
  const around = (left: Box, right: Box, by: number) => ({
    x: left.x - by,
    y: row.top - 16 - by,
    width: right.x + right.width - left.x + 2 * by,
    height: row.bottom - row.top + 16 + 2 * by,
  });
  // The card itself would pass behind those that the picture draws after it.
  const copy = (group: SVGGElement | null): void => {
    if (group?.firstChild === null && card?.firstChild) group.append(card.firstChild.cloneNode(true));
  };
  return (
    <>
      <rect className="hands-left" {...around(box, box, 1)} />
      {!side.includes(box) && <rect className="hands-goal" rx="16" {...around(first, last, 6)} />}
      <g ref={copy} className="hands-card" transform={`translate(${to.x - from.x} ${to.y - from.y})`} />
    </>
  );
}
