import type { Instant } from '../../../engine/kernel/ids';
import { oncePer } from '../../../engine/kernel/once-per';
import { slice } from '../../../engine/kernel/vector';
import type { Lane } from '../../../engine/story/telling';
import { textWidth } from '../../../engine/text/text-width';
import type { LanesProps } from './past-time';
import type { TimeLayout } from './time-layout';
import { positionOf } from './time-scale';

/** A disk write on the time line. Its text is null unless the disk is slow and there is room. */
export interface PlacedWrite {
  readonly lane: number;
  readonly from: number;
  readonly to: number;
  readonly text: string | null;
}

/** In a run with many writes, shorter ones would only be dots. */
const shortest = 4;
/** A write that waits for another one takes twice as long, on every disk. */
const slow = 3;
const smallestType = 10;

export const writeType = ({ bar }: TimeLayout): number => bar * 0.6;

export function placeWrites(
  lane: Lane,
  position: number,
  { scale, layout, marks, usualWrite }: Omit<LanesProps, 'telling' | 'flights'>,
  textOf: (label: string) => string,
): readonly PlacedWrite[] {
  const [first, last] = scale.readable;
  const size = writeType(layout);
  const taken = marks.filter((mark) => mark.lane === position).map(({ x, width }) => [x - width / 2, x + width / 2]);
  return writesOf(lane).flatMap(({ label, from: start, to: end }) => {
    const until = end ?? last;
    if (until < first || start > last) return [];
    const [from, to] = [positionOf(scale, start), positionOf(scale, until)];
    if (to - from < shortest) return [];
    const text = textOf(label);
    const textEnd = from + textWidth(text, size) + size;
    const isFree = textEnd < to && taken.every(([a = 0, b = 0]) => b < from || a > textEnd);
    const isShown = isFree && until - start > slow * usualWrite && size >= smallestType;
    if (isShown) taken.push([from, textEnd]);
    return [{ lane: position, from, to, text: isShown ? text : null }];
  });
}

/** The time that an entry needs from memory to disk. The end is null while the disk writes. */
export interface DiskWrite {
  readonly label: string;
  readonly from: Instant;
  readonly to: Instant | null;
}

export const writesOf = oncePer((lane: Lane): readonly DiskWrite[] => {
  const writes: DiskWrite[] = [];
  const open = new Map<string, Instant>();
  for (const { at, place } of slice(lane.spans)) {
    const inMemory = new Set(place.cells.filter(({ where }) => where === 'memory').map(({ label }) => label));
    for (const [label, from] of open)
      if (!inMemory.has(label)) {
        writes.push({ label, from, to: at });
        open.delete(label);
      }
    for (const label of inMemory) if (!open.has(label)) open.set(label, at);
  }
  for (const [label, from] of open) writes.push({ label, from, to: null });
  return writes;
});
