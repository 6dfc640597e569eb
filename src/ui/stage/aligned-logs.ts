import { type Cell, isToken } from '../../engine/contract/story';
import { textWidth } from '../../engine/text/text-width';
import {
  type AlignedLog,
  type CellRow,
  cellsIn,
  columnsOf,
  hasTermLabels,
  type Log,
  linedUp,
  type RowCell,
} from './card-cells';
import { diskRoom, namedCells } from './card-disk';
import type { CardProps } from './card-props';

export type LogCard = Pick<CardProps, 'box' | 'row' | 'sizes' | 'place' | 'words' | 'pointed'>;

/** Puts the same index at the same place on every card. Null if the label of an entry already says which one it is. */
export function alignedLogs(cards: readonly LogCard[]): readonly AlignedLog[] | null {
  const [first] = cards;
  if (first === undefined || first.row.form === 'column' || !hasTermLabels(cards.map(({ place }) => place)))
    return null;
  const rows = first.row.form === 'stacked' ? onPhone(cards, first) : onWideCards(cards, first);
  const needsIndexes = rows.some(({ earlier }) => earlier > 0);
  return cards.map((card, i) => {
    const row = rows[i];
    const meant = card.pointed?.isOwn ? card.pointed.slot : null;
    const isUseful =
      row !== undefined && [card.place.cells.at(-1)?.slot, meant].every((slot) => !hides(row, card, slot));
    return { cells: isUseful ? row : null, needsIndexes };
  });
}

const hides = ({ places }: CellRow, { place }: LogCard, slot: number | null | undefined): boolean =>
  place.cells.some((cell) => cell.slot === slot) && !places.some(({ cell }) => cell.slot === slot);

function onPhone(cards: readonly LogCard[], first: LogCard): readonly CellRow[] {
  const places = cards.map(({ place }) => place);
  const columns = columnsOf(places, diskRoom(first).room, first.sizes.cell);
  return columns === null ? [] : places.map((place) => cellsIn(columns, place));
}

function onWideCards(cards: readonly LogCard[], first: LogCard): readonly CellRow[] {
  const { room: whole, height, hasTwoLines } = diskRoom(first);
  const room = hasTwoLines ? whole : whole - Math.max(...cards.map(eraWidth));
  const plain = linedUp(
    cards.map(({ place }) => place),
    room,
    height,
  );
  const named = linedUp(namedAlike(cards, namedCells), room, height);
  // The name of an entry must not push out the entry itself, the one before it, or the end of another log.
  const costsTooMuch = cards.some((card, i) => {
    const [short, long] = [plain[i] as CellRow, named[i] as CellRow];
    const slot = card.pointed?.slot ?? 1;
    const needed = [slot, slot - 1, card.place.cells.at(-1)?.slot];
    return long.width > room || needed.some((each) => hides(long, card, each) && !hides(short, card, each));
  });
  if (costsTooMuch) return plain;
  // Next to a write that the sentence names, a second one would distract.
  if (cards.some((card) => namedCells(card).some(isSpelledWrite))) return named;
  const withNewest = linedUp(namedAlike(cards, withNewestWrite), room, height);
  const hasRoom = withNewest.every(
    ({ width, places }, i) => width <= room && places.length === named[i]?.places.length,
  );
  return hasRoom ? withNewest : named;
}

const isSpelledWrite = ({ writes, label, era }: Cell): boolean => writes !== undefined && label !== String(era);

/** If the last write shrank to its term when the sentence moves on, it would seem to be lost. */
function withNewestWrite(card: LogCard): readonly RowCell[] {
  const cells = namedCells(card);
  const newest = cells.findLast(({ writes }) => writes !== undefined);
  return cells.map((cell) => (cell === newest && cell.called ? { ...cell, label: card.words(cell.called) } : cell));
}

/** If one card spells out an entry, all do. Otherwise equal logs would seem to differ. */
function namedAlike(cards: readonly LogCard[], cellsOf: (card: LogCard) => readonly RowCell[]): readonly Log[] {
  const keyOf = ({ slot, era, writes }: Cell): string => `${slot} ${era} ${writes}`;
  const logs = cards.map((card) => ({ cells: cellsOf(card), earlier: card.place.earlier }));
  const spelled = logs.flatMap(({ cells }) => cells.filter(({ label, era }) => label !== String(era)));
  const names = new Map(spelled.map((cell) => [keyOf(cell), cell.label]));
  return logs.map(({ cells, earlier }) => ({
    cells: cells.map((cell) => ({ ...cell, label: names.get(keyOf(cell)) ?? cell.label })),
    earlier,
  }));
}

/** On a disk with one line, the term stands beside the log. */
function eraWidth({ place, sizes, words }: LogCard): number {
  const [era] = place.kept ?? [];
  return era === undefined || isToken(era) ? 0 : textWidth(words(era), sizes.kept) + sizes.kept / 2;
}
