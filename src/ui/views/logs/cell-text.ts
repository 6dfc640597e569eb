import type { LogEntry } from '../../../engine/contract/story';
import type { Translate } from '../../../engine/i18n/translator';
import { textWidth } from '../../../engine/text/text-width';

/** The sizes of the texts, in the units of the drawing. A label is always the largest. */
export const sizes = { label: 20, command: 18, small: 16, noOp: 15 } as const;
/** From the edge of a column to the text in it. */
export const inset = 10;

/** How much a cell says: "term 4" and its command, "4" and its command, or only "4". */
export type Detail = 'full' | 'brief' | 'label';

export interface CellText {
  readonly label: string;
  readonly command: string;
  readonly commandSize: number;
}

export function cellText(entry: LogEntry, detail: Detail, labelId: string, t: Translate): CellText {
  const hasCommand = detail === 'full' || (detail === 'brief' && !entry.isNoOp);
  return {
    label: detail === 'full' ? t(labelId, { label: entry.label }) : entry.label,
    command: hasCommand ? commandOf(entry, t) : '',
    commandSize: entry.isNoOp ? sizes.noOp : sizes.command,
  };
}

export function cellWidth({ label, command, commandSize }: CellText, isStacked: boolean): number {
  const [first, second] = [textWidth(label, sizes.label, true), textWidth(command, commandSize)];
  if (command === '') return first + 1.4 * inset;
  return 2 * inset + (isStacked ? Math.max(first, second) : first + inset + second);
}

export const commandOf = ({ called, command }: LogEntry, t: Translate): string => (called ? t(called) : command);
