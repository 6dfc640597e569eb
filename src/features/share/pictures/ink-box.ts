import type { Box } from '../../../ui/layout/box';

const white = 0xffffffff;

/** The smallest box around all pixels that are not white. Null for an empty sheet. */
export function inkBox({ data, width, height }: Pick<ImageData, 'data' | 'width' | 'height'>): Box | null {
  const pixels = new Uint32Array(data.buffer);
  const isInk = (pixel: number): boolean => pixel !== white;
  let [left, right, top, bottom] = [width, -1, height, -1];
  for (let y = 0; y < height; y++) {
    const row = pixels.subarray(y * width, (y + 1) * width);
    const first = row.findIndex(isInk);
    if (first < 0) continue;
    left = Math.min(left, first);
    right = Math.max(right, row.findLastIndex(isInk));
    top = Math.min(top, y);
    bottom = y;
  }
  return bottom < 0 ? null : { left, top, width: right - left + 1, height: bottom - top + 1 };
}
