import type { ChartData, ChartDot, Lane, Tone } from '../../engine/experiments/chart-data';
import type { Translate } from '../../engine/i18n/translator';
import { textWidth } from '../../engine/text/text-width';
import { wrap } from '../../engine/text/wrap';
import type { Room } from '../layout/use-room';
import { type TimeAxis, timeAxisOf } from './time-axis';

/** Where everything of a chart lies, in pixels. It has room for the answer even while that is hidden. */
export interface ChartLayout {
  readonly width: number;
  /** More than the room has, if even the smallest text does not fit. */
  readonly height: number;
  readonly textSize: number;
  /** The size of heads, ticks and notes. */
  readonly smallSize: number;
  /** In a narrow room, the label and the summary of a lane are above its dots. */
  readonly isStacked: boolean;
  readonly labelX: number;
  readonly top: number;
  readonly bottom: number;
  readonly radius: number;
  readonly axis: TimeAxis;
  readonly lanes: readonly PlacedLane[];
  readonly bands: readonly PlacedBand[];
  readonly notes: readonly PlacedNote[];
}

export interface PlacedLane {
  readonly lane: Lane;
  readonly top: number;
  readonly height: number;
  /** The middle of its label and its summary. */
  readonly textY: number;
  /** The middle of its dots, which spread by `reach` to both sides. */
  readonly y: number;
  readonly reach: number;
  readonly dots: readonly PlacedDot[];
}

export interface PlacedDot {
  readonly dot: ChartDot;
  readonly x: number;
  readonly y: number;
}

export interface PlacedBand {
  readonly x: number;
  readonly width: number;
  readonly lines: readonly string[];
}

/** One line below the axis, or one entry of the legend. */
export interface PlacedNote {
  readonly kind: 'legend' | 'source' | 'assumes';
  readonly mark: Tone | 'published' | null;
  readonly text: string;
  readonly x: number;
  readonly y: number;
}

const leastText = 13;

export const shownChart = (chart: ChartData, isHidden: boolean): ChartData =>
  isHidden && chart.hiddenAxis ? { ...chart, axis: chart.hiddenAxis } : chart;

/** The layout with the largest text that fits into the room. */
export function layOutChart(chart: ChartData, room: Room, t: Translate): ChartLayout {
  let textSize = Math.max(leastText, room.textSize);
  while (textSize > leastText && leastHeightWith(frameOf(chart, room.width, textSize, t), chart, 1.15) > room.height)
    textSize = Math.max(leastText, textSize - 1);
  const frame = frameOf(chart, room.width, textSize, t);
  const { top, footHeight, axis, isStacked } = frame;
  const count = Math.max(1, chart.lanes.length);
  const free = Math.max(room.height, leastHeightWith(frame, chart)) - top - footHeight;
  const pitch = Math.min(free / count, 14 * textSize);
  const bottom = top + count * pitch;
  const hasMarks = chart.lanes.some(({ publishedMs }) => publishedMs !== null);
  const above = isStacked ? 1.15 * textSize : 0;
  const below = hasMarks ? 0.55 * textSize : 0;
  const radius = Math.max(2.2, Math.min(0.21 * textSize, (axis.right - axis.left) / 150));
  const lanes = chart.lanes.map((lane, i): PlacedLane => {
    const y = top + i * pitch + above + (pitch - above - below) / 2;
    const reach = Math.max(2, 0.4 * (pitch - above - below) - radius);
    const dots = lane.dots.map((dot) => ({
      dot,
      x: dot.ms === null ? axis.longerX + 1.4 * textSize * (scatter(dot, 0.7549) - 0.5) : axis.scale(dot.ms),
      y: lane.isSpread ? y + reach * (2 * scatter(dot, 0.618034) - 1) : y,
    }));
    const textY = isStacked ? top + i * pitch + 0.7 * textSize : y;
    return { lane, top: top + i * pitch, height: pitch, textY, y, reach, dots };
  });
  const notes = frame.notes.map((note) => ({ ...note, y: bottom + note.y }));
  return { ...frame, height: Math.ceil(bottom + footHeight), bottom, radius, lanes, notes };
}

/** The height below which a chart of this width no longer fits. */
export const leastHeightOf = (chart: ChartData, width: number, t: Translate): number =>
  Math.ceil(leastHeightWith(frameOf(chart, width, leastText, t), chart));

/** A share that depends only on the seed, so a dot stays in its place when others come. */
const scatter = ({ seed }: ChartDot, step: number): number => (seed * step) % 1;

/** Everything that does not depend on the height. The `y` of a note counts from the axis. */
type Frame = Omit<ChartLayout, 'height' | 'bottom' | 'radius' | 'lanes'> & { readonly footHeight: number };

function leastHeightWith(
  { top, footHeight, isStacked, textSize }: Frame,
  { lanes, source }: ChartData,
  ease = 1,
): number {
  const pitch = (isStacked ? 2.35 : 1.25) + (source === null ? 0 : 0.55);
  return top + footHeight + lanes.length * pitch * textSize * ease;
}

function frameOf(chart: ChartData, width: number, textSize: number, t: Translate): Frame {
  const smallSize = Math.max(leastText, 0.86 * textSize);
  const widest = (texts: readonly string[], size: number): number =>
    Math.max(0, ...texts.map((text) => textWidth(text, size, true)));
  const labels = chart.lanes.map(({ label }) => t(label));
  const labelsWidth = Math.max(
    widest(labels, textSize),
    widest(chart.labelsHead ? [t(chart.labelsHead)] : [], smallSize),
  );
  // The summaries change while dots come, and the axis must not move with them.
  const summariesWidth = 5.2 * textSize;
  const isStacked = labelsWidth + summariesWidth > 0.48 * width;
  const left = isStacked ? 0.5 * textSize : labelsWidth + textSize;
  const right = width - (isStacked ? 0.5 * textSize : summariesWidth + 0.5 * textSize);
  const axis = timeAxisOf(chart.axis, { left, right, textSize: smallSize }, t);
  const room = (right - left) / Math.max(1, chart.bands.length) - 2;
  const bands = chart.bands.map(({ label, fromMs, toMs }) => ({
    x: axis.scale(fromMs),
    width: axis.scale(toMs) - axis.scale(fromMs),
    lines: wrap(t(label), { room, font: smallSize, most: 2 }),
  }));
  const bandLines = Math.max(0, ...bands.map(({ lines }) => lines.length));
  const top = smallSize * (0.4 + 1.15 * (isStacked ? 1 + bandLines : Math.max(1, bandLines)));
  const notes = notesOf(chart, width, smallSize, t);
  const footHeight = (notes.at(-1)?.y ?? 0) + 0.7 * smallSize;
  const labelX = isStacked ? 0 : labelsWidth;
  return { width, textSize, smallSize, isStacked, labelX, top, axis, bands, notes, footHeight };
}

function notesOf(chart: ChartData, width: number, size: number, t: Translate): readonly PlacedNote[] {
  const [indent, pitch] = [1.2 * size, 1.3 * size];
  const notes: PlacedNote[] = [];
  let y = 2.7 * size;
  let x = width;
  for (const { tone, label } of chart.legend) {
    const end = indent + textWidth(t(label), size);
    if (x + end > width) [x, y] = [0, y + pitch];
    notes.push({ kind: 'legend', mark: tone, text: t(label), x: x + indent, y });
    x += end + size;
  }
  const add = (kind: PlacedNote['kind'], text: string, mark: PlacedNote['mark']): void => {
    const left = mark === null ? 0 : indent;
    for (const [i, line] of wrap(text, {
      room: 0.98 * width - left,
      font: size,
      most: 20,
      keepsWords: true,
    }).entries()) {
      y += pitch;
      notes.push({ kind, mark: i === 0 ? mark : null, text: line, x: left, y });
    }
  };
  if (chart.source !== null) add('source', t(chart.source), 'published');
  add('assumes', t(chart.assumes), null);
  return notes;
}

/** The dot nearest to a point, or null if none is within `most` pixels. */
export function nearestDot({ lanes }: ChartLayout, [x, y]: readonly [number, number], most: number): PlacedDot | null {
  let [nearest, least]: [PlacedDot | null, number] = [null, most];
  for (const each of lanes.flatMap(({ dots }) => dots)) {
    const distance = Math.hypot(each.x - x, each.y - y);
    if (distance < least) [nearest, least] = [each, distance];
  }
  return nearest;
}

export const isSameDot = (a: ChartDot, b: ChartDot | null | undefined): boolean =>
  a.row === b?.row && a.seed === b.seed && a.act === b.act;
