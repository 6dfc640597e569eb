import type { TreeServer, Znode, ZnodeTree } from '../../../engine/contract/znodes';
import type { Translate } from '../../../engine/i18n/translator';
import { textWidth } from '../../../engine/text/text-width';
import type { Room } from '../../layout/use-room';
import { rowWindow, type Viewport } from '../../panels/windowing';
import { textSizeIn } from '../text-size';
import { folded, noWishes, type Row, rowsNeeded, type Wishes } from './fold';
import { elided, fontSize, notesOn, type PlacedNote, placedNotes, quoted, shortened, widthOfAll } from './notes';

/** Lengths are in the units of the drawing. */
export interface TreeLayout extends Columns {
  /** Pixels for each unit. */
  readonly scale: number;
  /** The size of a row. */
  readonly width: number;
  readonly pitch: number;
  readonly indent: number;
  /** The root is first, and shares its line with the names of the servers. */
  readonly rows: readonly PlacedRow[];
  /** What stands above the right half, if the tree continues there. */
  readonly continued: string | null;
}

interface Columns {
  /** All servers, or only the reference. */
  readonly servers: readonly TreeServer[];
  readonly cellsLeft: number;
  readonly cellWidth: number;
}

interface NamedRow extends Row {
  /** Null for a gap. */
  readonly znode: Znode | null;
  readonly x: number;
  readonly name: string;
  /** What follows the name in a lighter ink, such as "+3". */
  readonly suffix: string;
  readonly nameEnd: number;
}

export interface PlacedRow extends NamedRow {
  readonly half: number;
  readonly line: number;
  /** How many rows directly above it are out of sight, and not drawn. */
  readonly skipped: number;
  readonly notes: readonly PlacedNote[];
}

export const edge = 12;
export const cellPadding = 14;
const pitches = { least: 25, most: 38 } as const;
/** A cell is at least `least` wide. Long data gets `legible`, or else the servers share one column. */
const cells = { least: 44, roomy: 96, legible: 130, most: 320 } as const;
const narrowestHalf = 460;
/** The cells begin here if they can, so that they stay in place while notes come and go. */
const usualLeft = 540;
/** In pixels. */
export const smallestText = 13;

/** Which rows a tree has, and their size. It reads no znode, and scrolling does not change it. */
export interface Outline extends Pick<TreeLayout, 'scale' | 'width' | 'pitch' | 'indent'> {
  readonly rows: readonly Row[];
  /** How many rows below the root stand in the left half, or in the only one. */
  readonly inFirst: number;
}

/** An indented tree with a column for each server. A printed tree has no `wishes`, and never needs to scroll. */
export function layoutOf(tree: ZnodeTree, room: Room, wishes: Wishes | null, t: Translate): TreeLayout {
  const outline = outlineOf(tree, room, wishes);
  return layoutOfRows(tree, outline, [...outline.rows.keys()], t);
}

/** A row has at least `leastRow` pixels. */
export function outlineOf(tree: ZnodeTree, room: Room, wishes: Wishes | null, leastRow = 0): Outline {
  const grid = gridOf(tree, room, leastRow);
  const { scale, lines } = grid;
  const rows = folded(tree, lines * grid.halves, wishes ?? noWishes, wishes !== null);
  const count = rows.length - 1;
  const halves = count > lines && count <= lines * grid.halves ? 2 : 1;
  const inFirst = halves === 1 ? count : lines;
  const width = room.width / scale / halves;
  const depth = rows.reduce((most, { stems }) => Math.max(most, stems.length), 0);
  const pitch = Math.max(pitches.least, leastRow / scale, Math.min(pitches.most, room.height / scale / (inFirst + 1)));
  return { rows, inFirst, scale, width, pitch, indent: Math.min(22, width / 4 / depth) };
}

/** The indexes of the rows to draw, in order: those in sight, the `kept` ones, the head, and the last, which gives the tree its height. */
export function rowsInSight(
  { rows, inFirst, pitch, scale }: Outline,
  { scrollTop, height }: Pick<Viewport, 'scrollTop' | 'height'>,
  kept: readonly number[],
): readonly number[] {
  const count = rows.length;
  // A tree in two halves fits into its room.
  if (inFirst < count - 1) return [...rows.keys()];
  const { first, end } = rowWindow({ scrollTop, height, rowHeight: pitch * scale, count });
  const seen = Array.from({ length: end - first }, (_, i) => first + i);
  return [...new Set([0, ...seen, ...kept, count - 1])].filter((index) => index >= 0).sort((a, b) => a - b);
}

/** Lays out only the rows at these indexes. */
export function layoutOfRows(tree: ZnodeTree, outline: Outline, indexes: readonly number[], t: Translate): TreeLayout {
  const { scale, width, pitch, indent, inFirst } = outline;
  const named = indexes.flatMap((index) => outline.rows[index] ?? []).map((row) => namedRow(row, tree, outline, t));
  const columns = columnsOf(named, tree, width, t);
  const rows = named.map((row, position): PlacedRow => {
    const i = indexes[position] ?? 0;
    const notes = row.znode ? notesOn(row.znode, columns.servers.length > 1, t) : [];
    // The notes of siblings begin below each other, if that leaves them their room.
    const aligned =
      notes.length === 0
        ? 0
        : Math.max(
            ...named.map((each) => (each.parent === row.parent && !each.isMinor ? each.nameEnd : 0)),
            row.nameEnd,
          );
    const left = aligned + widthOfAll(notes) <= columns.cellsLeft ? aligned : row.nameEnd;
    return {
      ...row,
      half: Number(i > inFirst),
      line: i > inFirst ? i - inFirst : i,
      skipped: i - 1 - (indexes[position - 1] ?? -1),
      notes: placedNotes(notes, left, columns.cellsLeft),
    };
  });
  const parted = outline.rows[inFirst + 1]?.parent;
  return {
    ...columns,
    scale,
    width,
    pitch,
    indent,
    rows,
    continued: parted ? elided(t('znodes.continued', { name: parted }), columns.cellsLeft - edge) : null,
  };
}

interface Grid {
  readonly scale: number;
  /** Below the head. */
  readonly lines: number;
  readonly halves: number;
}

/** Before it folds, a tree continues in the right half of a wide room, and then its text shrinks a little. */
function gridOf(tree: ZnodeTree, room: Room, leastRow: number): Grid {
  const wanted = textSizeIn(room, Math.max(smallestText, room.textSize));
  const gridAt = (share: number, most: number): Grid => {
    const scale = Math.max(smallestText, share * wanted) / fontSize;
    const lines = Math.max(1, Math.floor(room.height / scale / Math.max(pitches.least, leastRow / scale)) - 1);
    return { scale, lines, halves: room.width / scale >= 2 * narrowestHalf ? most : 1 };
  };
  const firstWith = (count: number, shares: readonly number[]): Grid | undefined =>
    shares
      .flatMap((share) => [gridAt(share, 1), gridAt(share, 2)])
      .find(({ lines, halves }) => lines * halves >= count);
  const { whole, pinned } = rowsNeeded(tree);
  const fitting = firstWith(whole, [1, 0.9, 0.8]);
  if (fitting) return fitting;
  return (
    [1, 0.9, 0.8, 0.7].map((share) => gridAt(share, 2)).find(({ lines, halves }) => lines * halves >= pinned) ??
    gridAt(0.7, 2)
  );
}

function namedRow(
  row: Row,
  tree: ZnodeTree,
  { width, indent }: Pick<TreeLayout, 'width' | 'indent'>,
  t: Translate,
): NamedRow {
  const znode = row.isGap ? null : tree.znodeAt(row.path);
  const x = edge + row.stems.length * indent;
  const name = znode ? elided(znode.name, width / 2 - x) : t('znodes.more', { count: row.hidden });
  // The root has the names of the servers in place of cells.
  const data = row.parent === null && znode?.reference.data ? ` ${quoted(znode.reference.data, width / 4)}` : '';
  const suffix = data + (znode && row.hidden > 0 ? ` +${row.hidden}` : '');
  return { ...row, znode, x, name, suffix, nameEnd: x + textWidth(name + suffix, fontSize, true) };
}

function columnsOf(rows: readonly NamedRow[], tree: ZnodeTree, width: number, t: Translate): Columns {
  const values = new Set(rows.slice(1).flatMap(({ znode }) => znode?.copies.map(({ data }) => data ?? '') ?? []));
  const texts = [...Array.from(values, (data) => `"${data.slice(0, 60)}"`), ...tree.servers.map(({ name }) => name)];
  const whole = Math.min(
    cells.most,
    Math.max(cells.least, ...texts.map((text) => textWidth(text, fontSize, true) + cellPadding)),
  );
  const legible = Math.min(whole, cells.legible);
  const freeWith = (hasColumns: boolean): number =>
    width -
    edge -
    Math.max(
      ...rows.map(
        ({ znode, nameEnd }) =>
          nameEnd + 1 + (znode ? widthOfAll(notesOn(znode, hasColumns, t).flatMap(shortened)) : 0),
      ),
    );
  const beside = freeWith(true);
  const hasColumns = beside >= tree.servers.length * legible;
  const servers = hasColumns ? tree.servers : [tree.reference];
  const most = hasColumns ? beside / servers.length : Math.max(Math.min(legible, width / 4), freeWith(false));
  const cellWidth = Math.min(most, Math.max(whole, Math.min(cells.roomy, (width - edge - usualLeft) / servers.length)));
  const longest = rows.map(
    ({ znode, nameEnd }) =>
      nameEnd + edge + (znode ? widthOfAll(notesOn(znode, true, t).filter(({ short }) => short !== '')) : 0),
  );
  return {
    servers,
    cellWidth,
    cellsLeft: Math.min(Math.max(usualLeft, ...longest), width - edge - servers.length * cellWidth),
  };
}
