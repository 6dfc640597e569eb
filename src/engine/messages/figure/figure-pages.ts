import { type Diagram, pagesOf, type Span } from '../diagram/diagram';
import { draw } from '../diagram/draw';
import type { DrawnRow } from '../diagram/drawing';
import { drawNames } from '../diagram/lanes';
import { sizes } from '../diagram/shapes';
import { type Figure, isEvent, mostRows } from './figure';
import { drawKey, type Strip } from './key';
import { moved, svgElement, writeShape, writeShapes, writeStrip } from './svg';

/** The heights include the names and the key. */
export interface PageOptions {
  /** The diagram begins on the next page if only a few rows fit, or if that keeps it in one piece. */
  readonly firstHeight: number;
  readonly height: number;
  /** The usual size of the drawing. */
  readonly scale?: number;
}

const leastRoom = 3 * sizes.rowHeight;
/** A smaller piece would look like a remnant. */
const leastPiece = 8 * sizes.rowHeight;
/** The drawing shrinks this far if that saves a sheet, or keeps it in one piece. */
const shrinks = [1, 0.98, 0.96, 0.94, 0.92, 0.9, 0.88];

/** An SVG element for each page, with the names and a key to its signs. Lanes that do not fit the width shrink it. */
export function figurePages(figure: Figure, options: PageOptions): readonly string[] | 'tooLong' | 'noMessages' {
  const { diagram, width } = figure;
  if (diagram.rowCount > mostRows) return 'tooLong';
  const { rows } = draw(diagram, { top: 0, bottom: diagram.height });
  if (!rows.some(isEvent)) return 'noMessages';
  const frame = sizes.namesHeight + keyOf(figure, rows).height;
  const fullScale = (options.scale ?? 1) * Math.min(1, width / diagram.width);
  const pagings = shrinks.map((shrink) => pagingOf(diagram, frame, { ...options, scale: shrink * fullScale }));
  const whole = pagings.filter(({ pages }) => pages.length === 1);
  const { pages, scale } = (whole.length > 0 ? whole : pagings).reduce((best, each) =>
    each.sheets < best.sheets ? each : best,
  );
  return pages.map((page) => writePage(figure, page, scale));
}

interface Paging {
  readonly scale: number;
  readonly pages: readonly Span[];
  /** From the one on which the diagram could begin to its last. */
  readonly sheets: number;
}

/** `frame` is the height that the names and the key take of each page. */
function pagingOf(diagram: Diagram, frame: number, options: PageOptions): Paging {
  const { scale = 1 } = options;
  const height = Math.max(leastRoom, options.height / scale - frame);
  const firstHeight = options.firstHeight / scale - frame;
  const leastHeight = Math.min(leastPiece, height / 3);
  const fromTop = pagesOf(diagram, { firstHeight: height, height, leastHeight });
  if (fromTop.length === 1) return { scale, pages: fromTop, sheets: diagram.height <= firstHeight ? 1 : 2 };
  const atOnce = pagesOf(diagram, { firstHeight, height, leastHeight });
  const first = atOnce[0]?.bottom ?? 0;
  const beginsAtOnce = first <= firstHeight && first >= leastHeight;
  return beginsAtOnce
    ? { scale, pages: atOnce, sheets: atOnce.length }
    : { scale, pages: fromTop, sheets: 1 + fromTop.length };
}

const keyOf = ({ diagram, t }: Figure, rows: readonly DrawnRow[]): Strip =>
  drawKey(new Set(rows.flatMap(({ signs }) => signs)), diagram.width, t);

function writePage(figure: Figure, { top, bottom }: Span, scale: number): string {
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
  return svgElement({ width, height: keyTop + key.height, scale, title, lines }, parts.join('\n'));
}
