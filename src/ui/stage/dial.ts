import type { CardProps } from './card-props';
import { middleOf } from './row';

/** The circle around the name of a process, on which its ring runs. */
export interface Dial {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

type Shape = Pick<CardProps, 'box' | 'row' | 'sizes' | 'place'>;

/** A card without room beside its name has its words below it. */
export const isUpright = ({ box, row }: Shape): boolean =>
  row.form === 'stacked' || row.form === 'column' || box.width < 112;

/** The edges of the upper half. */
export const memoryOf = ({ row, place }: Shape): { readonly top: number; readonly bottom: number } => ({
  top: row.top,
  bottom: place.kept === null ? row.foot : row.line,
});

export function dialOf(shape: Shape): Dial {
  const { box, row, sizes } = shape;
  const { top, bottom } = memoryOf(shape);
  const height = bottom - row.top;
  if (isUpright(shape)) {
    const radius = Math.min(box.width * 0.45, Math.max(13, height * 0.23));
    return { x: middleOf(box), y: top + height * 0.04 + radius, radius };
  }
  const radius = Math.min(sizes.name * 1.05, height * 0.41, box.width * 0.08 + 9.5);
  return { x: box.x + Math.min(sizes.pad, box.width * 0.04) + radius, y: (top + bottom) / 2, radius };
}
