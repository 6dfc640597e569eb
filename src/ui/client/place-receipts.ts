import type { Receipt } from '../../engine/contract/receipt';
import type { Translate } from '../../engine/i18n/translator';
import { textWidth } from '../../engine/text/text-width';
import type { ClientDesign } from '../layout/client-designs';
import { answerText } from './client-facts';

/** From the left edge of the client. */
export interface Slot {
  readonly x: number;
  readonly width: number;
  readonly receipt: Receipt | null;
}

/** The newest receipts, and then the empty slots. If the newest has a long text, it takes the room of older ones. */
export function placeReceipts(receipts: readonly Receipt[], design: ClientDesign, t: Translate): readonly Slot[] {
  const { card, name, write, receipt: pitch, mostReceipts, font } = design;
  const newest = receipts.at(-1);
  const wanted = newest
    ? Math.max(textWidth(t(newest.name), font) + 0.5 * font, textWidth(answerText(newest, t), font, true) + 2 * font)
    : 0;
  const extra = Math.min(mostReceipts - 1, Math.floor(wanted / pitch));
  const shown = receipts.slice(extra - mostReceipts);
  return Array.from({ length: mostReceipts - extra }, (_, i) => ({
    x: card.padding + name + write + (i < shown.length ? i : i + extra) * pitch,
    width: (i === shown.length - 1 ? 1 + extra : 1) * pitch - card.padding,
    receipt: shown[i] ?? null,
  }));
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
