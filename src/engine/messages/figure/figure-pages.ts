import { pagesOf, type Span } from '../diagram/diagram';
import { draw } from '../diagram/draw';
import type { DrawnRow } from '../diagram/drawing';
import { drawNames } from '../diagram/lanes';
import { sizes } from '../diagram/shapes';
import { type Figure, isEvent, mostRows } from './figure';
import { drawKey, type Strip } from './key';
import { moved, svgElement, writeShape, writeShapes, writeStrip } from './svg';

/** The heights include the names and the key. */
export interface PageOptions {
  /** If hardly a row fits, the first page is as high as the others. */
  readonly firstHeight: number;
  readonly height: number;
}

const leastRoom = 3 * sizes.rowHeight;

/** An SVG element for each page, with the names and a key to its signs. Lanes that do not fit the width shrink it. */
export function figurePages(figure: Figure, options: PageOptions): readonly string[] | 'tooLong' | 'noMessages' {
  const { diagram } = figure;
  if (diagram.rowCount > mostRows) return 'tooLong';
  const { rows } = draw(diagram, { top: 0, bottom: diagram.height });
  if (!rows.some(isEvent)) return 'noMessages';
  const frame = sizes.namesHeight + keyOf(figure, rows).height;
  const height = Math.max(leastRoom, options.height / scaleOf(figure) - frame);
  const first = options.firstHeight / scaleOf(figure) - frame;
  const pages = pagesOf(diagram, { firstHeight: first < leastRoom ? height : first, height });
  return pages.map((page) => writePage(figure, page));
}

const scaleOf = ({ width, diagram }: Figure): number => Math.min(1, width / diagram.width);

const keyOf = ({ diagram, t }: Figure, rows: readonly DrawnRow[]): Strip =>
  drawKey(new Set(rows.flatMap(({ signs }) => signs)), diagram.width, t);

function writePage(figure: Figure, { top, bottom }: Span): string {
  const { diagram, paints, t } = figure;
  const { width } = diagram;
  const { behind, rows } = draw(diagram, { top, bottom, paints });
  const key = keyOf(figure, rows);
  const keyTop = sizes.namesHeight + bottom - top;
  // Bends reach beyond the page, and a clip path would need an id.
  const cover = (y: number, height: number): string =>
    writeShape({ type: 'box', x: 0, y, width, height, fill: 'background' });
  const parts = [
    moved(0, sizes.namesHeight - top, writeShapes(behind)),
    cover(0, sizes.namesHeight),
    cover(keyTop, key.height),
    writeShapes(drawNames(diagram)),
    moved(0, sizes.namesHeight - top, rows.map(({ shapes }) => writeShapes(shapes)).join('\n')),
    writeStrip(key, keyTop),
  ];
  const [title, lines] = [t('messages.figure.title'), rows.map(({ text }) => text)];
  return svgElement({ width, height: keyTop + key.height, scale: scaleOf(figure), title, lines }, parts.join('\n'));
}
