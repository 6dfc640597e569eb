import { fontFace } from '../../text/fonts';
import { drawNames } from '../diagram/lanes';
import { sizes } from '../diagram/shapes';
import { drawInParts, type Picture } from './picture';
import { element, moved, svgElement, writeShape, writeShapes, writeStrip } from './svg';
import { tableLines } from './table';

const margin = 16;

/** An SVG file that needs no other. `font` is a data URL. */
export function* pictureFile(
  { figure, title, start, head, key, look }: Picture,
  font?: string | null,
): Generator<void, string> {
  const { diagram } = figure;
  // Several parts can have the same long line.
  const behind = new Set<string>();
  const rows: string[] = [];
  const lines = [...tableLines(start)];
  for (const part of drawInParts(figure, look)) {
    for (const shape of part.behind) behind.add(writeShape(shape));
    rows.push(...part.rows.map(({ shapes }) => writeShapes(shapes)));
    lines.push(...part.rows.map(({ text }) => text));
    yield;
  }
  const top = head.height + sizes.namesHeight;
  const parts = [
    writeStrip(head, 0),
    moved(0, head.height, writeShapes(drawNames(diagram))),
    moved(0, top, [...behind, ...rows].join('\n')),
    writeStrip(key, top + diagram.height),
  ];
  const style = font ? element('style', {}, fontFace(font)) : '';
  const [width, height] = [diagram.width + 2 * margin, top + diagram.height + key.height + 2 * margin];
  return `${svgElement({ width, height, title, lines }, moved(margin, margin, parts.join('\n')) + style)}\n`;
}
