import type { Receipt } from '../../engine/contract/receipt';
import type { Translate } from '../../engine/i18n/translator';
import { textWidth } from '../../engine/text/text-width';
import { answerText } from './client-facts';
import { signWidth, tagWidth } from './receipt-marks';

/** From the left edge of the receipts. */
export interface Slot {
  readonly x: number;
  readonly width: number;
  readonly receipt: Receipt;
  /** Whether the answer stands below the name of the request. */
  readonly isStacked: boolean;
}

interface ReceiptRoom {
  readonly width: number;
  readonly font: number;
  /** What the tag of the newest receipt and the outage need behind it. */
  readonly kept: number;
}

/** Around the texts of a receipt, and before a tag, in ems. */
export const receiptGap = 0.45;

/** Places the receipts from left to right. If they do not fit, each takes two lines, and then the oldest give way. */
export function placeReceipts(receipts: readonly Receipt[], room: ReceiptRoom, t: Translate): readonly Slot[] {
  const free = room.width - room.kept;
  const fits = (slots: readonly Slot[]): boolean => slots.every(({ x, width }) => x + width <= free);
  const inLine = slotsOf(receipts, false, room.font, t);
  if (fits(inLine)) return inLine;
  const stacked = slotsOf(receipts, true, room.font, t);
  if (stacked.length > 1) return fits(stacked) ? stacked : placeReceipts(receipts.slice(1), room, t);
  return stacked.map((slot) => ({ ...slot, width: Math.min(slot.width, Math.max(free, 0.55 * room.width)) }));
}

function slotsOf(receipts: readonly Receipt[], isStacked: boolean, font: number, t: Translate): readonly Slot[] {
  const gap = receiptGap * font;
  let end = 0;
  return receipts.map((receipt) => {
    const name = textWidth(t(receipt.name), font);
    const answer = textWidth(answerText(receipt, t), font, true) + signWidth * font;
    const width = Math.ceil(isStacked ? Math.max(name, answer) : name + gap + answer) + 2 * gap + 1;
    const [x, tag] = [end, tagWidth(receipt, font, t)];
    end += width + gap + (tag && tag + gap);
    return { x, width, receipt, isStacked };
  });
}

/** The left edges of labels in one line: each as near to its middle as the others allow. They must be sorted by that. */
export function spreadOut(
  labels: readonly { readonly middle: number; readonly width: number }[],
  [from, to]: readonly [number, number],
): readonly number[] {
  let edge = from;
  let rest = labels.reduce((sum, { width }) => sum + width, 0);
  return labels.map(({ middle, width }) => {
    const left = Math.max(edge, Math.min(middle - width / 2, to - rest));
    [edge, rest] = [left + width, rest - width];
    return left;
  });
}
