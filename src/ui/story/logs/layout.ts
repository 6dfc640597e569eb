import type { Translate } from '../../../engine/i18n/translator';
import type { LogEntry } from '../../../engine/kernel/story';
import { textWidth } from '../text-width';
import { type Column, columnsOf, entriesAt, longest, slotsThatFit } from './columns';
import { coveredIn, type Line, type Sheet } from './sheet';

/** The room for the table, in multiples of the size of the text around it. */
export interface Room {
  readonly width: number;
  readonly height: number;
  /** That size, in pixels. */
  readonly textSize: number;
}

/** Lengths are multiples of the size of the table's text. */
export interface Layout {
  /** That size, as a share of the one around it. Many rows need a smaller one. */
  readonly scale: number;
  readonly pitch: number;
  /** Whether the label of an entry stands below its command. */
  readonly isStacked: boolean;
  /** Whether a name has a word about the server beside it, or only a sign. */
  readonly hasWords: boolean;
  readonly names: number;
  readonly columns: readonly (Column & { readonly width: number })[];
}

interface Wishes {
  readonly marked: string | null;
  /** The slots that the user has unfolded. */
  readonly opened: readonly number[];
}

/** Also in logs.css. */
const head = 1.4;
const small = 0.8;
const padding = 1.35;
const pitches = { least: 1.3, stacked: 2.3, most: 2.7 };
/** In pixels. If the rows do not fit with it, they scroll. */
const smallestText = 13;
const foldWidth = 2.6;
const comfortable = 8.4;
const wordsFrom = 40;

/** The height that the table takes if nothing limits it. */
export const fullHeight = ({ lines }: Sheet): number => head + lines.length * pitches.most;

export function layoutOf(sheet: Sheet, room: Room, wishes: Wishes, t: Translate): Layout {
  const plain = layoutWith(pitches.least, sheet, room, wishes, t);
  if (plain.hasWords || plain.isStacked || slotsIn(plain) === plain.columns.length) return plain;
  // Slightly smaller text can make room for two lines in a row, and so for more slots.
  const smaller = layoutWith(pitches.stacked, sheet, room, wishes, t);
  return smaller.isStacked && slotsIn(smaller) > slotsIn(plain) ? smaller : plain;
}

const slotsIn = ({ columns }: Layout): number => columns.filter(({ isFold }) => !isFold).length;

/** Shrinks the text until the rows have the `wanted` pitch, as far as it stays readable. */
function layoutWith(wanted: number, sheet: Sheet, room: Room, { marked, opened }: Wishes, t: Translate): Layout {
  const rows = sheet.lines.map(({ row }) => row);
  const fitting = room.height / (head + rows.length * wanted);
  const scale = Math.min(1, Math.max(smallestText / room.textSize, fitting));
  const pitch = Math.max(
    scale > fitting ? pitches.least : wanted,
    Math.min(pitches.most, (room.height / scale - head) / rows.length),
  );
  const hasWords = room.width / scale >= wordsFrom;
  // The widest word always has its room, so that the slots stay in place when a server dies.
  const beside = hasWords ? textWidth(t('logs.stale'), small) + 0.9 : 1.1;
  const widestName = Math.max(...sheet.lines.map(({ name }) => textWidth(name, 1, true)));
  const names = Math.max(widestName + beside, textWidth(t(sheet.slotName), small) + 0.5);
  const width = room.width / scale - names;
  const length = longest(rows);
  const arranged = (isStacked: boolean): Pick<Layout, 'isStacked' | 'columns'> => {
    const widthOfEntry = entryWidth(sheet, isStacked, t);
    const widths = new Map<number, number>();
    const widthOf = ({ from, to, isFold }: Column): number => {
      const ending = rows.find((row) => coveredIn(row) === to)?.snapshot;
      const least = ending ? widthOfEntry({ command: t('logs.snapshot'), label: ending.label }) : foldWidth;
      if (isFold) return Math.max(least, textWidth(rangeOf({ from, to }), small) + 0.9);
      const own = widths.get(from) ?? Math.max(0, ...entriesAt(rows, from).map(widthOfEntry));
      widths.set(from, own);
      // A longer command takes several lines.
      return Math.max(least, Math.min(own, width * (hasWords ? 0.45 : 0.66)));
    };
    const slots = slotsThatFit(rows, marked, { width, widthOf });
    const columns = columnsOf([...slots, ...opened], length).map((each) => ({ ...each, width: widthOf(each) }));
    return { isStacked, columns: widened(columns, width) };
  };
  const inLine = arranged(false);
  const isShort = inLine.columns.some(({ isFold }) => isFold) || opened.length > 0;
  const chosen = !hasWords && isShort && pitch >= pitches.stacked ? arranged(true) : inLine;
  return { scale, pitch, hasWords, names, ...chosen };
}

const entryWidth =
  ({ labelId }: Sheet, isStacked: boolean, t: Translate) =>
  (entry: Pick<LogEntry, 'command' | 'called' | 'label'>): number => {
    const command = textWidth(commandOf(entry, t), 1, true);
    const label = textWidth(t(labelId, { label: entry.label }), small);
    return padding + (isStacked ? Math.max(command, label) : command + 0.5 + label);
  };

/** Spare room makes the narrow slots as wide as the others. */
function widened(columns: Layout['columns'], room: number): Layout['columns'] {
  for (let least = comfortable; least > foldWidth; least -= 0.2) {
    const wider = columns.map((each) => (each.isFold ? each : { ...each, width: Math.max(least, each.width) }));
    if (wider.reduce((sum, { width }) => sum + width, 0) <= room) return wider;
  }
  return columns;
}

export const commandOf = ({ called, command }: Pick<LogEntry, 'command' | 'called'>, t: Translate): string =>
  called ? t(called) : command;

export const rangeOf = ({ from, to }: Pick<Column, 'from' | 'to'>): string =>
  to === from + 1 ? String(to) : `${from + 1}–${to}`;

/** What is said about a server beside its name: the id of a text, and a sign for a narrow table. */
export function standingOf({ life, role }: Line): { readonly id: string; readonly sign: string } | null {
  if (life === 'down') return { id: 'story.stage.dead', sign: '×' };
  if (life === 'off') return { id: 'story.stage.off', sign: '–' };
  if (life === 'paused') return { id: 'story.stage.paused', sign: '‖' };
  if (role === 'leads') return { id: 'logs.leads', sign: '★' };
  return role === 'stale' ? { id: 'logs.stale', sign: '☆' } : null;
}
