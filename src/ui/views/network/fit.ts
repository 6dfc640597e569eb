import type { Box } from '../../layout/box';

export interface Fit {
  /** The choices stand beside the sliders if it is `wide`, or else above them. If it is `narrow`, each name stands above its slider. */
  readonly room: 'wide' | 'medium' | 'narrow';
  readonly textSize: number;
  /** The choices beside the sliders must stand closer, or the last one would be cut off. */
  readonly isLow?: boolean;
}

const [usualText, narrowText] = [17, 15];
/** In ems. */
const [wideFrom, mediumFrom, rowHeight, otherHeight, choicesHeight] = [66, 38, 1.4, 5, 15.4];

/** A large text shrinks until all rows fit, because nobody scrolls on a projector. */
export function fitIn({ width, height }: Box, leastText: number, rows: number): Fit {
  const wanted = Math.max(leastText, usualText);
  if (width >= wideFrom * wanted) return { room: 'wide', textSize: wanted, isLow: height < choicesHeight * wanted };
  if (width < mediumFrom * usualText) return { room: 'narrow', textSize: Math.max(leastText, narrowText) };
  const fitting = Math.min(wanted, width / mediumFrom, height / (rows * rowHeight + otherHeight));
  return { room: 'medium', textSize: Math.max(narrowText, fitting) };
}
