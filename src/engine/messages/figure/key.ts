import type { Translate } from '../../i18n/translator';
import { textWidth } from '../../text/text-width';
import { type Sign, signs } from '../diagram/drawing';
import { type Shape, sizes } from '../diagram/shapes';
import { drawSign, signWidth } from '../diagram/signs';

/** Shapes with their own origin. */
export interface Group {
  readonly x: number;
  readonly y: number;
  readonly shapes: readonly Shape[];
}

/** A part of a figure above or below the diagram. */
export interface Strip {
  readonly groups: readonly Group[];
  readonly height: number;
}

const [lineHeight, gap] = [18, 6];

/** Explains these signs, in as many lines as they need. On paper, readers cannot point at an arrow to ask. */
export function drawKey(used: ReadonlySet<Sign>, width: number, t: Translate): Strip {
  const size = sizes.smallFontSize;
  const groups: Group[] = [];
  let [x, y] = [gap, lineHeight];
  for (const sign of signs.filter((each) => used.has(each))) {
    const text = t(`exchange.sign.${sign}`);
    const length = signWidth + gap + Math.ceil(textWidth(text, size));
    if (x > gap && x + length > width) [x, y] = [gap, y + lineHeight];
    const label: Shape = {
      type: 'text',
      x: signWidth + gap,
      y: 4,
      text,
      size,
      fill: 'ink',
      anchor: 'start',
      isBold: false,
    };
    groups.push({ x, y, shapes: [...drawSign(sign), label] });
    x += length + 3 * gap;
  }
  return { groups, height: groups.length === 0 ? 0 : y + lineHeight / 2 };
}
