import type { JSX } from 'react';
import { cutTo, textWidth } from '../../../engine/text/text-width';
import { colours, type Look } from './colours';
import { Chip, chipWidth, Glide, Label, Panel, type Point, type Rect } from './parts';

export interface QueueItem {
  /** An item glides to its next place, also in another queue, if it keeps its key. */
  readonly key: string;
  readonly text: string;
  readonly note?: string;
  /** For a queue without room for the text or the note. */
  readonly short?: { readonly text?: string; readonly note?: string };
  readonly look: Look;
  readonly isRound?: boolean;
  readonly isStruck?: boolean;
}

export interface Queue {
  readonly area: Rect;
  readonly items: readonly QueueItem[];
  /** Its first item stands at the right end, where it will leave. */
  readonly leavesRight?: boolean;
}

/** Chips with notes. A tight queue shortens them, and then folds its last items into "+3". */
export function Queues({ queues, size }: { readonly queues: readonly Queue[]; readonly size: number }): JSX.Element {
  const pieces = queues.flatMap((queue) => piecesOf(queue, size));
  const keys = pieces.map(({ item, x, y }) => item?.key ?? `${x} ${y}`);
  // A browser does not animate an element that changes its place among its siblings.
  const keyed = pieces
    .map((piece, i) => ({ ...piece, key: `${keys[i]} ${keys.slice(0, i).filter((key) => key === keys[i]).length}` }))
    .sort((a, b) => (a.key < b.key ? -1 : 1));
  const height = size + 6;
  return (
    <g pointerEvents="none">
      {keyed.map(({ key, x, y, width, text, item }) =>
        item === null ? (
          <g key={key}>
            <Panel x={x - 2} y={y - size / 2} width={width + 4} height={size} radius={4} />
            <Label x={x} y={y} text={text} room={width} size={size} colour={colours.dim} />
          </g>
        ) : (
          <Glide key={key} x={x} y={y - height / 2}>
            <Chip {...item} key="chip" x={0} y={0} width={width} height={height} size={size} text={text} />
          </Glide>
        ),
      )}
    </g>
  );
}

/** The chip of an item, or else a plain text. */
interface Piece {
  readonly item: QueueItem | null;
  readonly text: string;
  readonly width: number;
}

const gap = 6;
const mostInLine = 8;

const plain = (text: string | undefined, size: number): readonly Piece[] =>
  text ? [{ item: null, text, width: Math.ceil(textWidth(text, size)) }] : [];
const widthOf = (pieces: readonly Piece[]): number => pieces.reduce((sum, { width }) => sum + width + gap, -gap);

function piecesOf(queue: Queue, size: number): readonly (Piece & Point)[] {
  const { area, leavesRight } = queue;
  const pitch = size + 9;
  const lines = linesOf(queue, Math.max(1, Math.floor(area.height / pitch)), size);
  return lines.flatMap((groups, row) => {
    const pieces = (leavesRight ? groups.toReversed() : groups).flat();
    const left = area.x + (leavesRight ? area.width - widthOf(pieces) : 0);
    const y = area.y + area.height / 2 + pitch * (row - (lines.length - 1) / 2);
    return pieces.map((piece, i) => ({ ...piece, x: left + widthOf(pieces.slice(0, i)) + gap, y }));
  });
}

/** Each chip with its note. */
type Line = readonly (readonly Piece[])[];

/** Each line has one item, and the last one all the others. A single item can have its note below it. */
function linesOf({ items, area: { width } }: Queue, most: number, size: number): readonly Line[] {
  const [first] = items;
  if (
    items.length === 1 &&
    first?.note &&
    most > 1 &&
    chipWidth(first.text, size) + gap + widthOf(plain(first.note, size)) > width
  ) {
    const text = textWidth(first.note, size) > width ? (first.short?.note ?? first.note) : first.note;
    const bare = { ...first, note: '', short: { ...first.short, note: '' } };
    return [lineOf([bare], width, size), [[{ item: null, text, width }]]];
  }
  return items.slice(0, most).map((item, i) => lineOf(i < most - 1 ? [item] : items.slice(i), width, size));
}

function lineOf(items: readonly QueueItem[], room: number, size: number): Line {
  const long = items.slice(0, mostInLine);
  const short = long.map((item) => ({ ...item, ...item.short }));
  const lineWith = (shown: readonly QueueItem[], notes: number): Line => [
    ...shown.map((item, i) => [
      { item, text: item.text, width: Math.max(size + 6, chipWidth(item.text, size)) },
      ...plain(i < notes ? item.note : '', size),
    ]),
    plain(shown.length < items.length ? `+${items.length - shown.length}` : '', size),
  ];
  const folded = (notes: number): readonly Line[] =>
    short.map((_, i) => lineWith(short.slice(0, short.length - i), notes));
  const choices = [
    lineWith(long, mostInLine),
    lineWith(short, mostInLine),
    ...folded(1),
    lineWith(long, 0),
    ...folded(0),
  ];
  const fitting = choices.find((line) => widthOf(line.flat()) <= room);
  if (fitting !== undefined) return fitting;
  const [chips = [], more = []] = lineWith(short.slice(0, 1), 0);
  const width = room - widthOf(more) - gap;
  return [chips.map((chip) => ({ ...chip, width, text: cutTo(chip.text, width - gap, size - 1, true) })), more];
}
