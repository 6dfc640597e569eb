import type { JSX } from 'react';
import { type Cell, isToken, type Token } from '../../engine/contract/story';
import { textWidth } from '../../engine/text/text-width';
import { entryKey } from './arrivals';
import { type CellRow, cellsWithin, earlierMark, hasTermLabels, type RowCell } from './card-cells';
import type { CardProps } from './card-props';
import { paintOf } from './era-colour';
import { emptyLine, firstFitting, type Line } from './line-of-parts';
import { columnMark, eraClass, fitsColumn, Mark } from './mark';
import { Arriving, Pieces } from './pieces';
import { middleOf } from './row';
import { isQuoted } from './use-pointed';

/** Between the log, the marks and the text. */
const apart = 8;
/** From these widths on, a card has a margin around its text, has room for its epoch, names its disk, and has its full size. */
const widths = { margin: 56, epoch: 150, name: 180, full: 221 };

/** The lower half of a card: the log, and what else is on disk. */
export function Disk(props: CardProps): JSX.Element {
  const { box, row, sizes, place, words, log = null, pointed = null } = props;
  if (row.form === 'column')
    return (
      <>
        <ColumnEra {...props} />
        <ColumnCells {...props} />
      </>
    );
  const isNumbered = Boolean(pointed?.isNumbered || log?.needsIndexes);
  const isPointed = pointedBy(props);
  const named = namedCells(props);
  const { line, bottom } = row;
  const isStacked = row.form === 'stacked';
  const { hasTwoLines, scale, height, room } = diskRoom(props);
  const kept = props.face.kept ?? place.kept ?? [];
  const sentences =
    (hasTwoLines && !isStacked ? newestEntryIn(room, props) : null) ??
    kept.flatMap((part) => (isToken(part) ? [] : [words(part.id, part.values)]));
  const marksOf = (mark: number): Line | null =>
    firstFitting([kept.filter(isToken)], null, room, { font: sizes.kept, mark }, words);
  const marks = marksOf(height) ?? marksOf(height * 0.75) ?? emptyLine;
  const textRoom = isStacked ? box.width - (box.width < widths.margin ? 1 : 8) : room;
  // The indexes above the log take the room of one row.
  const mostRows = isNumbered && (isStacked || hasTwoLines) ? 1 : 2;
  const isTextOnly = hasTwoLines && !isStacked && place.cells.length + place.earlier + marks.width === 0;
  const lineWith = (count: number, smallest = 0, isSplit = false) => {
    const shown = sentences.slice(0, count);
    const said = shown.reduce((all, next) => (all === '' ? next : words('story.stage.kept', { all, next })), '');
    // A narrow card has two lines: "undo 100" and "redo 80", or "epoch" and "1 → 2".
    const halves =
      isStacked || hasTwoLines || isSplit
        ? [shown, ...[/(?:, |，)/, / (.*)/].map((between) => said.split(between, 2))]
        : [];
    const texts = [...(isTextOnly && count > 0 ? [shown] : []), [said], ...halves]
      .filter((rows) => !isSplit || rows.length > 1)
      .map((rows) => rows.map((row) => fitted(row, textRoom, sizes.kept * scale * (isSplit ? 0.8 : 1))))
      .find((rows) => rows.length <= mostRows && rows.every(({ text, size }) => text !== '' && size >= smallest));
    const taken =
      (hasTwoLines || texts === undefined ? 0 : (texts[0]?.width ?? 0) + apart) +
      (marks.width === 0 ? 0 : marks.width + apart);
    const fits = texts !== undefined || count === 0;
    const rowOf = (cells: readonly Cell[]) =>
      cellsWithin(cells, place.earlier, room - taken, height, isStacked || isSplit ? 2 : 1);
    const [plain, long] = log?.cells ? [log.cells] : [rowOf(place.cells), rowOf(named)];
    // The name of an entry must not push the entry itself out, or the one before it.
    const least = Math.min(plain.places.length, 1 + place.cells.length - place.cells.findIndex(isPointed));
    const cells = long !== undefined && long.places.length >= least && long.width <= room - taken ? long : plain;
    return { fits, texts: texts ?? [], taken, cells };
  };
  // A narrow card leaves out the last sentences, so that they do not cover the log. The first is its term or epoch, and rather takes two rows.
  const linesOf = (smallest: number) => sentences.map((_, i) => lineWith(sentences.length - i, smallest));
  // On a phone, one text of a good size tells more than two small ones.
  const lines = [...(isStacked ? linesOf(13) : []), ...linesOf(0), lineWith(1, 0, true)];
  const showing = (newest: number) =>
    lines.find(({ fits, texts, taken, cells }) =>
      isStacked
        ? texts.length > 0
        : fits && taken + cells.width <= room + (cells.width === 0 ? apart : 3) && cells.places.length >= newest,
    );
  // If a label says which entry it is, the newest one tells how long the log is. Then a wide card keeps its epoch.
  const least = box.width < widths.epoch || hasTermLabels([place]) ? 2 : 1;
  const { texts, cells, taken } = showing(Math.min(least, place.cells.length)) ?? showing(0) ?? lineWith(0);
  const numbered =
    isNumbered && (isStacked || hasTwoLines) ? cells.places.filter(({ cell }) => cell.where !== 'missing') : [];
  const stackedY = line + (numbered.length > 0 ? 14 + cells.height / 2 : 21);
  // Two rows of text push the log down, and without a log they stand in the middle.
  const twoRows = isTextOnly ? (bottom - line) / 2 : Math.max(20, sizes.kept);
  const fromBottom = texts.length > 1 ? height / 2 + 2 : height / 2 + (isNumbered ? 4 : 9);
  const y = isStacked ? stackedY : bottom - (hasTwoLines ? fromBottom : (bottom - line) / 2);
  const indexY = y - cells.height / 2 - 5;
  const x = isStacked ? middleOf(box) - Math.max(cells.width, marks.width) / 2 : box.x + sizes.pad;
  const textX = isStacked ? middleOf(box) : hasTwoLines ? x + 2 : box.x + box.width - sizes.pad;
  const textY = isStacked ? line + 54 : hasTwoLines ? line + (texts.length > 1 ? twoRows : isNumbered ? 13 : 19) : y;
  // The indexes grow into the room below the text.
  const indexRoom = indexY - textY - sizes.kept * 0.34 - 5;
  const indexSize = isStacked ? 12 : Math.max(sizes.kept * 0.7, Math.min(sizes.kept * 0.9, indexRoom));
  // Half a window has no room for both.
  const indexes = isStacked || texts.length === 0 || indexRoom + 5 >= sizes.kept / 2 ? numbered : [];
  // The first card names this half, until its room is needed.
  const isFree = cells.width + marks.width === 0 && texts.length < 2 && room - taken > 2 * sizes.kept;
  const isNamed = box.place === 0 && row.form === 'wide' && box.width > widths.name && isFree;
  return (
    <>
      {isNamed && place.kept !== null && (
        <text className="card-kept" x={x + 2} y={y + sizes.kept * 0.34} fontSize={sizes.kept}>
          <tspan fontWeight="700">{words('story.stage.disk')}</tspan>
        </text>
      )}
      {texts.map(({ text, size }, i) => (
        <text
          key={text}
          className="card-kept"
          {...{ x: textX, y: (textY + size * (0.34 + 1.1 * (i - (texts.length - 1) / 2))).toFixed(1) }}
          fontSize={size.toFixed(1)}
          textAnchor={isStacked ? 'middle' : hasTwoLines ? 'start' : 'end'}
        >
          {text}
        </text>
      ))}
      <Pieces line={marks} x={cells.width === 0 ? x : x + cells.width + apart} y={y} />
      {indexes.map(({ cell: { slot }, x: middle }) => (
        <text key={slot} className="card-kept" x={x + middle} y={indexY} fontSize={indexSize} textAnchor="middle">
          {slot + 1}
        </text>
      ))}
      <Cells {...{ cells, x, y, isPointed }} />
    </>
  );
}

interface DiskRoom {
  readonly hasTwoLines: boolean;
  readonly scale: number;
  /** Of a block. */
  readonly height: number;
  readonly room: number;
}

/** Seven cards in half a window need the room for text. */
export const diskPad = ({ box, sizes }: Pick<CardProps, 'box' | 'sizes'>): number =>
  Math.min(sizes.pad, box.width * 0.06);

export function diskRoom({ box, row, sizes }: Pick<CardProps, 'box' | 'row' | 'sizes'>): DiskRoom {
  const isStacked = row.form === 'stacked';
  const hasTwoLines = row.bottom - row.line > 70;
  const scale = hasTwoLines ? 1 : Math.min(1, Math.max(0.85, box.width / widths.full));
  const height = Math.round(sizes.cell * (hasTwoLines && !isStacked ? 0.88 : scale));
  return { hasTwoLines, scale, height, room: box.width - (isStacked ? 4 : 2 * diskPad({ box, sizes })) };
}

/** What the newest entry does, with its label if that fits too. Null if the card has no room for it. */
function newestEntryIn(room: number, { face, place, sizes, words }: CardProps): readonly string[] | null {
  if (face.newestEntry === undefined) return null;
  const does = words(face.newestEntry);
  const text = [`${place.cells.at(-1)?.label} ${does}`, does].find(
    (each) => textWidth(each, sizes.kept * 0.85) <= room,
  );
  return text === undefined ? null : [text];
}

const pointedBy =
  ({ pointed }: Pick<CardProps, 'pointed'>) =>
  ({ slot, era }: Cell): boolean =>
    slot === pointed?.slot && era === (pointed.era ?? era);

/** The log, with the full names of the entries that the sentence is about. */
export function namedCells(props: Pick<CardProps, 'place' | 'words' | 'pointed'>): readonly RowCell[] {
  const { place, words, pointed } = props;
  const isPointed = pointedBy(props);
  // The leader spells out what a bare label means.
  const nameOf = ({ called, writes, label }: Cell): string =>
    called && (writes !== undefined || place.role === 'leads') ? words(called.id, called.values) : label;
  // While it is open, the first write keeps its name. Otherwise it would look like the entry before it.
  const keepsName = ({ slot, era, writes, committed }: Cell): boolean =>
    !pointed?.isNumbered &&
    !committed &&
    writes !== undefined &&
    slot === 1 &&
    place.cells.every((cell) => cell.era === era);
  // A command that is in the log twice must not seem to be there once.
  const isCopy = ({ writes }: Cell): boolean => writes !== undefined && writes === place.cells.find(isPointed)?.writes;
  // These names must not take the room of an entry that has a ring.
  const quoted = place.cells.some(isPointed) ? '' : (pointed?.quoted ?? '');
  const isNamed = ({ writes }: Cell): boolean => writes !== undefined && isQuoted(writes, quoted);
  return place.cells.map((cell) =>
    isPointed(cell) || isCopy(cell) || keepsName(cell) || isNamed(cell)
      ? { ...cell, label: nameOf(cell), isRinged: isPointed(cell) }
      : cell,
  );
}

/** Makes a text smaller if it is too wide. A text that would be too small is left out. */
function fitted(text: string, room: number, size: number): { text: string; size: number; width: number } {
  const width = textWidth(text, size);
  const scale = Math.min(1, room / Math.max(width, 1));
  return scale < 0.75 ? { text: '', size, width: 0 } : { text, size: size * scale, width: width * scale };
}

interface CellsProps {
  readonly cells: CellRow;
  readonly x: number;
  readonly y: number;
  readonly isPointed: (cell: Cell) => boolean;
}

/** An entry that is still being written has only its empty slot here. */
const Cells = ({ cells: { places, earlier, height }, x, y, isPointed }: CellsProps): JSX.Element => (
  <>
    {earlier > 0 && (
      <text className="card-kept" x={x} y={y + height * 0.2} fontSize={height * 0.6}>
        {earlierMark}
      </text>
    )}
    {places.map(({ cell, x: middle, width }) => (
      <Arriving
        key={`${cell.slot} ${cell.where === 'missing'}`}
        id={cell.where === 'disk' ? entryKey(cell) : null}
        x={x + middle}
        y={y}
        height={height}
      >
        {cell.where === 'memory' ? (
          <rect
            className={`card-slot ${eraClass(paintOf(cell))}`}
            x={-width / 2}
            y={-height / 2}
            width={width}
            height={height}
            rx={5}
          />
        ) : (
          <Mark {...entryOf(cell)} width={width} height={height} />
        )}
        {cell.where === 'disk' && isPointed(cell) && (
          <rect
            className="card-outline"
            x={-width / 2 - 2.5}
            y={-height / 2 - 2.5}
            width={width + 5}
            height={height + 5}
            rx={7}
          />
        )}
      </Arriving>
    ))}
  </>
);

export const entryOf = ({
  label,
  era,
  colour,
  committed,
  where,
}: Cell): Pick<Token, 'form' | 'label' | 'era' | 'colour' | 'final'> => ({
  form: where === 'missing' ? 'truncate' : 'entry',
  label,
  era,
  colour,
  final: committed,
});

function ColumnEra({ box, row, place, words }: CardProps): JSX.Element | null {
  const [first] = place.kept ?? [];
  if (first === undefined || isToken(first)) return null;
  const { text, size } = fitted(words(first), box.width - 3, 14);
  return (
    <text className="card-kept" x={middleOf(box)} y={row.line + 14} fontSize={size.toFixed(1)} textAnchor="middle">
      {text}
    </text>
  );
}

/** A column shows only its newest entry. Without room for text, it shows only one that is not committed yet. */
function ColumnCells({ box, row, place }: CardProps): JSX.Element | null {
  const newest = place.cells.findLast(({ where }) => where === 'disk');
  if (newest !== undefined && fitsColumn(entryOf(newest), box))
    return (
      <Arriving id={entryKey(newest)} x={middleOf(box)} y={row.bottom - 17} height={columnMark}>
        <Mark {...entryOf(newest)} height={columnMark} />
      </Arriving>
    );
  const open = place.cells.findLast(({ committed, where }) => !committed && where !== 'memory');
  if (open === undefined) return null;
  const width = box.width * 0.55;
  return (
    <Arriving id={entryKey(open)} x={middleOf(box)} y={row.bottom - 14} height={12}>
      <rect
        className={`card-column-cell ${eraClass(paintOf(open))}`}
        x={-width / 2}
        y={-6}
        width={width}
        height={12}
        rx={5}
      />
    </Arriving>
  );
}
