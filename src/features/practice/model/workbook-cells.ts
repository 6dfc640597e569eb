// The texts of the cells of an .xlsx file, as ECMA-376 defines them.
import { attributeIn, walkXml } from '../../../engine/text/walk-xml';

/** What the cells of all sheets refer to. */
export interface Workbook {
  readonly sharedTexts: readonly string[];
  /** For each style, whether it shows a number as a date. */
  readonly dateStyles: readonly boolean[];
  readonly countsFrom1904: boolean;
}

/** Visits each cell that is not empty. Rows and columns count from 1. */
export function walkCells(
  xml: string,
  book: Workbook,
  visit: (row: number, column: number, text: string) => void,
): void {
  let [row, column, cell, value] = [0, 0, '', ''];
  const inline = richText();
  walkXml(xml, {
    open(name, attributes) {
      if (name === 'row') [row, column] = [Number(attributeIn(attributes, 'r')) || row + 1, 0];
      if (name !== 'c') return;
      const address = /^([A-Z]{1,3})(\d{1,9})$/.exec(attributeIn(attributes, 'r') ?? '');
      row = Number(address?.[2] ?? row);
      column = columnNumber(address?.[1] ?? '') || column + 1;
      cell = attributes;
      value = '';
    },
    close(name, text) {
      if (name === 'v') value ||= text;
      else if (name === 'is') value = inline.take();
      else if (name !== 'c') inline.add(name, text);
      else if (value !== '') {
        const shown = textOf(value, cell, book);
        if (shown !== '') visit(row, column, shown);
      }
    },
  });
}

export function sharedTextsIn(xml: string): readonly string[] {
  const texts: string[] = [];
  const { add, take } = richText();
  walkXml(xml, { close: (name, text) => (name === 'si' ? texts.push(unescaped(take()).trim()) : add(name, text)) });
  return texts;
}

/** Joins the pieces of a text with several fonts. It leaves out `rPh`, which says how a Japanese name is pronounced. */
function richText(): { add(name: string, text: string): void; take(): string } {
  const pieces: string[] = [];
  return {
    add(name, text) {
      if (name === 't') pieces.push(text);
      if (name === 'rPh') pieces.pop();
    },
    take: () => pieces.splice(0).join(''),
  };
}

export const unescaped = (text: string): string =>
  text.replace(/_x([\da-fA-F]{4})_/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));

function textOf(value: string, cell: string, book: Workbook): string {
  switch (attributeIn(cell, 't') || 'n') {
    case 'n':
      if (book.dateStyles[Number(attributeIn(cell, 's'))]) return dateText(Number(value), book);
      // A long student ID must keep its digits.
      return /^\d+$/.test(value) ? value : String(Number(value));
    case 's': {
      const text = book.sharedTexts[Number(value)];
      if (text === undefined) throw new SyntaxError(`the shared text ${value} is missing`);
      return text;
    }
    case 'b':
      return String(value === '1');
    case 'd':
      return value.slice(0, 19).replace('T', ' ');
    case 'e':
      return '';
    default:
      return unescaped(value).trim();
  }
}

/** 31 December 9999 is the last date of a spreadsheet. */
const lastDay = 2_958_465;
const secondsOfDay = 86_400;

/** As in `2026-01-31 12:00:00`. Here, years begin in March, so that a leap day is the last of its year. */
function dateText(serial: number, { countsFrom1904 }: Workbook): string {
  if (!(serial >= 0 && serial < lastDay + 1)) return String(serial);
  const seconds = Math.round(serial * secondsOfDay);
  const daysFromYear0 = Math.floor(seconds / secondsOfDay) + (countsFrom1904 ? 695_361 : 693_899);
  let year = Math.floor(daysFromYear0 / 365);
  while (daysBefore(year) > daysFromYear0) year--;
  const dayOfYear = daysFromYear0 - daysBefore(year);
  // From March on, every five months have 153 days.
  const month = Math.floor((5 * dayOfYear + 2) / 153);
  const date = [year + Number(month >= 10), ((month + 2) % 12) + 1, dayOfYear - Math.floor((153 * month + 2) / 5) + 1];
  const time = [(seconds / 3600) % 24, (seconds / 60) % 60, seconds % 60];
  const padded = (number: number): string => String(Math.floor(number)).padStart(2, '0');
  return `${date.map(padded).join('-')} ${time.map(padded).join(':')}`;
}

const daysBefore = (year: number): number =>
  365 * year + Math.floor(year / 4) - Math.floor(year / 100) + Math.floor(year / 400);

function columnNumber(letters: string): number {
  let number = 0;
  for (let i = 0; i < letters.length; i++) number = 26 * number + letters.charCodeAt(i) - 64;
  return number;
}

/** The ids of the built-in formats for dates and times, including those of East Asia and Thailand. */
const dateFormats = [
  [14, 22],
  [27, 36],
  [45, 47],
  [50, 58],
  [71, 81],
] as const;

export function dateStylesIn(xml: string): readonly boolean[] {
  const ownDates = new Set<number>();
  const styles: boolean[] = [];
  let isOfCells = false;
  walkXml(xml, {
    open(name, attributes) {
      const id = Number(attributeIn(attributes, 'numFmtId'));
      if (name === 'cellXfs' || name === 'cellStyleXfs') isOfCells = name === 'cellXfs';
      if (name === 'numFmt' && isDateFormat(attributeIn(attributes, 'formatCode') ?? '')) ownDates.add(id);
      if (name === 'xf' && isOfCells)
        styles.push(ownDates.has(id) || dateFormats.some(([from, to]) => from <= id && id <= to));
    },
  });
  return styles;
}

/** Apart from literal texts, colours and fractions of a second, it has parts of a date and no digit of a number. */
function isDateFormat(code: string): boolean {
  const fields = code.replace(/\\.|"[^"]*"|\[[^[\]]*\]|(?<=s)[.,]0+/gi, '');
  return /[ymdhs]/i.test(fields) && !/[0#?]|general|standard/i.test(fields);
}
