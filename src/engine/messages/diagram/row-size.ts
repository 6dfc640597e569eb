import { unreachable } from '../../kernel/assert';
import type { Row } from './rows';
import { sizes } from './shapes';

/** The least size of a blank that a pen can fill in, and the room of its number. */
export const blankSize = { width: 150, height: 26, number: 22 } as const;

export const markLineHeight = sizes.smallFontSize + 2;

export const markHeight = (lineCount: number, hasRoomToWrite: boolean): number =>
  hasRoomToWrite ? blankSize.height : lineCount * markLineHeight + 3;

export function rowHeight(row: Row, hasRoomToWrite: boolean): number {
  const labelled = hasRoomToWrite ? blankSize.height + 14 : sizes.rowHeight;
  switch (row.type) {
    case 'arrows':
      return labelled;
    case 'late':
      return row.repeatsLabel ? labelled : 12;
    case 'marks':
      return markHeight(row.lineCount, hasRoomToWrite) + 5;
    case 'wait':
      return 20;
    case 'heading':
      return row.text === null ? 0 : 24;
    default:
      return unreachable(row);
  }
}

/** From the top of a row to its arrows, or to its middle. */
export function lineOffset(row: Row, hasRoomToWrite: boolean): number {
  const height = rowHeight(row, hasRoomToWrite);
  return row.type === 'arrows' || row.type === 'late' ? height - 6 : height / 2;
}

/** Where the row after a fixed row begins. */
export const bottomOf = (row: Row | undefined, hasRoomToWrite: boolean): number =>
  row === undefined ? 2 : row.top + rowHeight(row, hasRoomToWrite);
