import type { Kind, Measures } from '../layout/measures';

/** The sizes of text and marks, in design units. */
export interface Sizes {
  readonly name: number;
  readonly words: number;
  readonly kept: number;
  readonly cell: number;
  /** A vote on a card. */
  readonly ballot: number;
  /** A message in the sky. */
  readonly message: number;
  /** Between the edge of a card and its text. */
  readonly pad: number;
}

export const sizes: Readonly<Record<Kind, Sizes>> = {
  projector: { name: 32, words: 26, kept: 24, cell: 36, ballot: 36, message: 30, pad: 14 },
  laptop: { name: 28, words: 21, kept: 18, cell: 32, ballot: 31, message: 28, pad: 14 },
  compact: { name: 22, words: 17, kept: 17, cell: 27, ballot: 25, message: 24, pad: 10 },
  phone: { name: 22, words: 16, kept: 15, cell: 28, ballot: 32, message: 21, pad: 7 },
};

/** A message is large enough for legible letters. */
const handheld: Sizes = { ...sizes.phone, message: 23 };

export const sizesOf = ({ kind, isHandheld }: Measures): Sizes => (isHandheld ? handheld : sizes[kind]);
