interface Size {
  readonly width: number;
  readonly height: number;
}

/** A view needs at most this much room, in multiples of its smallest text. */
const enough: Size = { width: 50, height: 18 };

/**
 * The size that the smallest text of a view should have in a box. It is the `usual` one, unless the box is much larger than the
 * band. Then it grows with the box, so a view that fills the screen can be read from the back of a room.
 */
export const textSizeIn = ({ width, height }: Size, usual: number): number =>
  Math.max(usual, Math.min(width / enough.width, height / enough.height));
