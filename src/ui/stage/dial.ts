import type { CardProps } from './card-props';
import { middleOf } from './row';

/** The circle around the name of a process, on which its ring runs. */
export interface Dial {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  /** The size of the name, if it is larger than usual for that radius. */
  readonly nameSize?: number;
}

export type Shape = Pick<CardProps, 'box' | 'row' | 'sizes' | 'place' | 'face'>;

/** A card without room beside its name has its words below it. */
export const isUpright = ({ box, row }: Shape): boolean =>
  row.form === 'stacked' || row.form === 'column' || box.width < 112;

/** The edges of the upper half. */
export const memoryOf = ({ row, place, face }: Shape): { readonly top: number; readonly bottom: number } => ({
  top: row.top,
  bottom: face.footer ? row.bottom : place.kept === null ? row.foot : row.line,
});

/** Whether a card with a footer has its title next to its name. Otherwise all of it is centred. */
export const hasHeading = ({ box, row }: Shape): boolean => box.width >= 60 && row.form !== 'column';

/** Between the edge of such a card and its words. */
export const insetOf = ({ box, sizes }: Shape): number => Math.min(sizes.pad, Math.max(1.5, (box.width - 40) * 0.07));

export function dialOf(shape: Shape): Dial {
  const { box, row, sizes } = shape;
  const { top, bottom } = memoryOf(shape);
  const height = bottom - row.top;
  if (shape.face.footer) {
    const ofWidth = box.width * (row.form === 'column' ? 0.4 : 0.17);
    const radius = Math.min(sizes.name, box.width * 0.45, Math.max(12, Math.min(height * 0.2, ofWidth)));
    const x = hasHeading(shape) ? box.x + insetOf(shape) + radius : middleOf(box);
    const y = top + Math.min(insetOf(shape), height * 0.05) + radius;
    return { x, y, radius, nameSize: Math.min(sizes.name * 0.92, radius * 1.3) };
  }
  if (isUpright(shape)) {
    const radius = Math.min(box.width * 0.45, Math.max(13, height * 0.23));
    return { x: middleOf(box), y: top + height * 0.04 + radius, radius };
  }
  const radius = Math.min(sizes.name * 1.05, height * 0.41, box.width * 0.08 + 9.5);
  return { x: box.x + Math.min(sizes.pad, box.width * 0.04) + radius, y: (top + bottom) / 2, radius };
}

/** Where the words of a card without a footer begin, and the width that they have. */
export function wordsRoomOf(shape: Shape): { readonly left: number; readonly room: number } {
  const { box } = shape;
  if (isUpright(shape)) return { left: box.x + 2, room: box.width - 4 };
  const { x, radius } = dialOf(shape);
  const gap = x - radius - box.x;
  const left = x + radius + gap;
  return { left, room: box.x + box.width - left - Math.max(5, gap * 0.7) };
}
