import type { Act } from '../../../engine/kernel/act';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { type Box, type Row, sideAt } from '../../stage/row';
import type { Point } from '../../stage/ways';

/** The space between two neighbours in the row. */
export interface Gap {
  readonly left: Box;
  readonly right: Box;
  /** Its middle. */
  readonly x: number;
  readonly width: number;
  readonly isCut: boolean;
}

const fromLeft = ({ boxes }: Row): readonly Box[] => boxes.toSorted((a, b) => a.place - b.place);

/** From left to right. */
export function gapsIn(row: Row): readonly Gap[] {
  const boxes = fromLeft(row);
  return boxes.flatMap((left, i) => {
    const right = boxes[i + 1];
    if (right === undefined) return [];
    const width = right.x - left.x - left.width;
    return { left, right, x: right.x - width / 2, width, isCut: sideAt(row, left.x) !== sideAt(row, right.x) };
  });
}

/** The cards of each side, from left to right. */
export const sidesIn = (row: Row): readonly (readonly Box[])[] =>
  [0, ...row.cuts].map((_, side) => fromLeft(row).filter(({ x }) => sideAt(row, x) === side));

/** A stroke must cover this share of the height of the cards. */
const leastDepth = 0.25;
/** It can miss the gap by this share of the width of a card. */
const reach = 0.3;

/** The gap through which a stroke runs, upwards or downwards. Null if it is too short, too flat, or runs through a card. */
export function gapAlong(row: Row, from: Point, to: Point): Gap | null {
  const top = Math.max(row.top, Math.min(from.y, to.y));
  const bottom = Math.min(row.bottom, Math.max(from.y, to.y));
  if (bottom - top < leastDepth * (row.bottom - row.top)) return null;
  const slope = (to.x - from.x) / (to.y - from.y);
  if (Math.abs(slope) > 1) return null;
  const x = from.x + slope * ((top + bottom) / 2 - from.y);
  return gapsIn(row).find((gap) => Math.abs(x - gap.x) <= gap.width / 2 + reach * gap.left.width) ?? null;
}

type Groups = readonly (readonly ProcessId[])[];
const idsOf = (boxes: readonly Box[]): readonly ProcessId[] => boxes.map(({ id }) => id);

/** Cuts the network at a gap, or heals the cut there. Other cuts between sides stay. */
export function actAt(row: Row, { left, right, isCut }: Gap): Act<ProtocolTypes> {
  if (!isCut) {
    const ids = idsOf(fromLeft(row));
    return { type: 'partition', groups: [ids.slice(0, right.place), ids.slice(right.place)] };
  }
  const [sides, side] = [sidesIn(row).map(idsOf), sideAt(row, left.x)];
  return regrouped(sides.toSpliced(side, 2, sides.slice(side, side + 2).flat()));
}

/** Puts a process on a side. Null if it is there already, or if there is no such side. */
export function actOfMove(row: Row, id: ProcessId, side: number): Act<ProtocolTypes> | null {
  const sides = sidesIn(row).map(idsOf);
  if (sides[side]?.includes(id) !== false) return null;
  const isOn = (other: ProcessId, i: number): boolean =>
    other === id ? i === side : sides[i]?.includes(other) === true;
  const groups = sides.map((_, i) => idsOf(row.boxes).filter((other) => isOn(other, i)));
  return regrouped(groups.filter((group) => group.length > 0));
}

const regrouped = (groups: Groups): Act<ProtocolTypes> =>
  groups.length > 1 ? { type: 'partition', groups, heals: true } : { type: 'heal', who: [] };
