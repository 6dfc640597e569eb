import type { ProcessId } from '../../engine/kernel/ids';
import type { Measures } from '../layout/measures';

/**
 * How much a card shows. `wide`: words and the ballot. `narrow`: the ballot alone, and the epoch on a line of its own.
 * `stacked`: the same on a phone, centred. `column`: only a number.
 */
export type CardForm = 'wide' | 'narrow' | 'stacked' | 'column';

/** A process in the row. Groups stand apart, and so do the sides of a cut. */
export interface Seat {
  readonly id: ProcessId;
  readonly group: string;
  readonly side: number;
  readonly hasDisk: boolean;
}

export interface Box {
  readonly id: ProcessId;
  readonly x: number;
  readonly width: number;
  /** Its place in the row, from the left. */
  readonly place: number;
}

export const middleOf = ({ x, width }: Box): number => x + width / 2;

export interface Row {
  readonly form: CardForm;
  /** In the order of the processes. */
  readonly boxes: readonly Box[];
  readonly top: number;
  /** Memory is above this line, the disk below it. */
  readonly line: number;
  readonly bottom: number;
  /** Where a card without a disk ends. It keeps its height if the others need more room for their disks. */
  readonly foot: number;
  readonly smallestFont?: number | undefined;
  readonly isHandheld?: boolean | undefined;
  /** Where a cut runs through the sky. */
  readonly cuts: readonly number[];
}

/** The side on which a point lies, counted from the left. */
export const sideAt = ({ cuts }: Row, x: number): number => cuts.filter((cut) => cut < x).length;

const mostWide = 5;
/** A narrower card needs a second line on its disk, or its epoch would push out the log. */
const oneLineWidth = 150;
/** In other windows, nine. */
const mostNarrow: Partial<Record<Measures['kind'], number>> = { laptop: 12, projector: 10 };

export function formOf(count: number, { kind }: Measures): CardForm {
  if (count > (mostNarrow[kind] ?? 9)) return 'column';
  if (kind === 'phone') return 'stacked';
  return count > mostWide ? 'narrow' : 'wide';
}

/** The gaps between two cards, between two groups, and between the sides of a cut. */
function gapsOf(form: CardForm, { kind, gap }: Measures): readonly [number, number, number] {
  if (kind === 'phone') return form === 'column' ? [2, 8, 14] : [gap, 14, 26];
  switch (form) {
    case 'wide':
      return [gap, 44, kind === 'compact' ? 44 : 112];
    case 'narrow':
      return [16, 44, 96];
    default:
      return [7, 24, 44];
  }
}

export function rowOf(seats: readonly Seat[], measures: Measures, isFull: boolean): Row {
  const form = formOf(seats.length, measures);
  const [near, apart, cut] = gapsOf(form, measures);
  // Those who can still reach each other stand together.
  const inRow = seats.toSorted((a, b) => a.side - b.side);
  const gaps = inRow.slice(1).map((seat, i) => {
    const before = inRow[i] as Seat;
    return seat.side !== before.side ? cut : seat.group !== before.group ? apart : near;
  });
  const whole = measures.width - 2 * measures.margin;
  const width = (whole - gaps.reduce((sum, gap) => sum + gap, 0)) / Math.max(seats.length, 1);
  let x = measures.margin;
  const standing = inRow.map(({ id }, place) => {
    const box = { id, x, width, place };
    x += width + (gaps[place] ?? 0);
    return box;
  });
  const boxes = seats.map((seat) => standing[inRow.indexOf(seat)] as Box);
  const { top } = measures.card;
  const { memory, disk } =
    isFull || form === 'narrow' || (form === 'wide' && width < oneLineWidth) ? measures.fullCard : measures.card;
  const cuts = gaps.flatMap((gap, i) => {
    const box = standing[i] as Box;
    return inRow[i]?.side === inRow[i + 1]?.side ? [] : [box.x + width + gap / 2];
  });
  const foot = top + measures.card.memory;
  const bottom = seats.some(({ hasDisk }) => hasDisk) ? top + memory + disk : foot;
  const edges = { top, line: top + memory, bottom, foot };
  return { form, boxes, ...edges, cuts, smallestFont: measures.smallestFont, isHandheld: measures.isHandheld };
}
