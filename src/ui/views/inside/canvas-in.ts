import { type Canvas, canvases } from '../../panels/sheet';

export interface FittedCanvas {
  readonly canvas: Canvas;
  /** The size of its usual text, in the units of the room. */
  readonly textSize: number;
}

/** In less width, the text of a wide sheet is smaller than 12 px. */
const leastWide = 915;

/** The layout that has the larger text in a room, with all spare height. Without a height, it has its usual shape. */
export function canvasIn(width: number, height?: number): FittedCanvas {
  const fitted = (usual: Canvas & { readonly font: number }): FittedCanvas => {
    const room = Math.max(1, height ?? (usual.height * width) / usual.width);
    const scale = Math.min(Math.max(1, width) / usual.width, room / usual.height);
    const canvas: Canvas = { width: usual.width, height: Math.round(room / scale), isNarrow: usual.isNarrow };
    return { canvas, textSize: scale * usual.font };
  };
  const [wide, narrow] = [fitted(canvases.wide), fitted(canvases.narrow)];
  // A large room keeps the wide layout, which says more.
  return width < leastWide && narrow.textSize > wide.textSize ? narrow : wide;
}

/** The small labels of a narrow sheet have 12 px if its usual text has this size. */
const leastNarrowText = 13.4;

/** A phone would rather scroll a sheet than shrink its text. */
export function scrollingCanvasIn(width: number, height: number): FittedCanvas {
  const fitted = canvasIn(width, height);
  if (fitted.textSize >= leastNarrowText) return fitted;
  return canvasIn(Math.min(width, 1.1 * canvases.narrow.width));
}
