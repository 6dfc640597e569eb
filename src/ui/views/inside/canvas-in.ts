import type { Box } from '../../layout/box';
import { type Canvas, canvases } from './sheet';

/** The layout that has the larger text in a room, with the spare height, and the factor by which it is drawn. */
export function canvasIn(room: Pick<Box, 'width' | 'height'>): Canvas & { readonly scale: number } {
  const { wide, narrow } = canvases;
  const scaleOf = ({ width, height }: Canvas): number => Math.min(room.width / width, room.height / height);
  const best = scaleOf(narrow) * narrow.font > scaleOf(wide) * wide.font ? narrow : wide;
  const scale = scaleOf(best);
  return { width: best.width, height: Math.round(room.height / scale), isNarrow: best.isNarrow, scale };
}
