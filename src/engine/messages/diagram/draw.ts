import { unreachable } from '../../kernel/assert';
import { durationText } from '../../text/duration-text';
import { cutTo, textWidth } from '../../text/text-width';
import type { Canvas, DrawContext } from './canvas';
import { type Diagram, fixedRowsIn, type PlacedRow, rowsIn } from './diagram';
import { drawArrows } from './draw-arrows';
import { drawBends } from './draw-bends';
import { drawMarks } from './draw-marks';
import type { Drawing, DrawnRow, DrawOptions } from './drawing';
import { lineOffset } from './row-size';
import { longestBend, type Row, type Track, type WaitRow } from './rows';
import { type Shape, sizes } from './shapes';

/** The shapes in a window of a diagram. Its cost does not grow with the rows outside. */
export function draw(diagram: Diagram, options: DrawOptions): Drawing {
  const { draft, step, height } = diagram;
  const bottom = Number.isFinite(options.bottom) ? options.bottom : height;
  const context: DrawContext = { ...options, bottom, draft, step };
  return {
    behind: [
      ...draft.tracks.flatMap((track) => drawLane(context, track)),
      ...drawBends(context, fixedRowsIn(diagram, context, longestBend.drawnWhole)),
    ],
    rows: rowsIn(diagram, context).map((row) => drawRow(context, row)),
  };
}

const lifeOutlines = {
  up: { strokeWidth: 1.6 },
  paused: { strokeWidth: 1.6, dash: '4 4' },
  down: { strokeWidth: 1, dash: '1 5' },
} as const;

function drawLane({ draft, step, top, bottom }: DrawContext, { x, lives }: Track): readonly Shape[] {
  const changes = lives
    .filter((each) => each.row === null || each.step <= step)
    .map(({ row, life }) => ({ life, y: row ? row.top + lineOffset(row, draft.hasRoomToWrite) : top }));
  return changes.flatMap(({ y, life }, i): Shape[] => {
    const [y1, y2] = [Math.max(top, y), Math.min(bottom, changes[i + 1]?.y ?? bottom)];
    return y1 < y2 ? [{ type: 'path', d: `M${x} ${y1}V${y2}`, stroke: 'line', ...lifeOutlines[life] }] : [];
  });
}

function drawRow(context: DrawContext, { row, top, bottom }: PlacedRow): DrawnRow {
  const y = top + lineOffset(row, context.draft.hasRoomToWrite);
  const canvas: Canvas = { y, shapes: [], targets: [], signs: new Set(), ...context };
  const text = drawContent(canvas, row);
  const { shapes, targets, signs } = canvas;
  return { key: row.key, type: row.type, top, height: bottom - top, shapes, targets, signs: [...signs], text };
}

/** Draws a row, and returns it in words. */
function drawContent(canvas: Canvas, row: Row): string {
  switch (row.type) {
    case 'arrows':
    case 'late':
      return drawArrows(canvas, row);
    case 'marks':
      return drawMarks(canvas, row);
    case 'wait':
      return drawWait(canvas, row);
    case 'heading':
      return drawHeading(canvas, row.text ?? '');
    default:
      return unreachable(row);
  }
}

function drawWait(
  { draft: { width, t, tracks }, y, shapes }: Canvas,
  { duration, heartbeats, retries }: WaitRow,
): string {
  const [words, size] = [
    t('exchange.wait', { time: durationText(duration), heartbeats, retries }),
    sizes.smallFontSize,
  ];
  const text = cutTo(words, width - 12, size);
  const room = Math.ceil(textWidth(text, size)) + 10;
  shapes.push(
    { type: 'path', d: tracks.map(({ x }) => `M${x} ${y - 5}v10`).join(''), stroke: 'background', strokeWidth: 4 },
    { type: 'path', d: `M4 ${y}H${width - 4}`, stroke: 'line', strokeWidth: 1, dash: '2 3' },
    { type: 'box', x: (width - room) / 2, y: y - 7, width: room, height: 14, fill: 'background' },
    { type: 'text', x: width / 2, y: y + 4, text, size, fill: 'dim', anchor: 'middle', isBold: false },
  );
  return words;
}

function drawHeading({ draft: { width }, y, shapes }: Canvas, words: string): string {
  const size = sizes.fontSize;
  const text = cutTo(words, width - 8, size, true);
  shapes.push(
    { type: 'path', d: `M0 ${y + 1}H${width}`, stroke: 'line', strokeWidth: 0.6 },
    { type: 'box', x: 0, y: y - 7, width: Math.ceil(textWidth(text, size, true)) + 6, height: 16, fill: 'background' },
    { type: 'text', x: 0, y: y + 5, text, size, fill: 'ink', anchor: 'start', isBold: true },
  );
  return words;
}
