import { classLimits } from './limits';
import type { Piece } from './messages';

/** A lecture as the relay sees it: any text, and an id that changes with it. */
export interface Parcel {
  readonly id: string;
  readonly text: string;
}

export function piecesOf({ id, text }: Parcel): readonly Piece[] {
  const size = classLimits.piece;
  const total = Math.max(1, Math.ceil(text.length / size));
  return Array.from({ length: total }, (_, index) => ({
    type: 'piece',
    lecture: id,
    index,
    total,
    text: text.slice(index * size, (index + 1) * size),
  }));
}

/** The pieces that have arrived, in their order. */
export interface Download extends Parcel {
  readonly next: number;
  readonly isWhole: boolean;
}

export const newDownload = (id: string): Download => ({ id, text: '', next: 0, isWhole: false });

/** Ignores every piece but the next one. */
export const withPiece = (download: Download, { lecture, index, total, text }: Piece): Download =>
  lecture !== download.id || index !== download.next
    ? download
    : { id: lecture, text: download.text + text, next: index + 1, isWhole: index + 1 >= total };
