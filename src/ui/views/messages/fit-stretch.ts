import type { Exchange } from '../../../engine/messages/exchange-types';
import { firstStepOf } from '../../../engine/messages/first-step';
import type { LayoutOptions } from '../../../engine/messages/layout';
import { type Row, type RowRange, wrap } from '../../../engine/messages/rows';
import { sizes } from '../../../engine/messages/scene-types';
import type { Room } from '../../layout/use-room';
import { namesWidth } from './message-row';
import { fitLanes, headHeight, leastPitch } from './viewport';

export interface FittedStretch {
  readonly rows: readonly Row[];
  /** Those of all rows together. */
  readonly lanes: ReturnType<typeof fitLanes>;
  /** The pixels of one unit of the diagram. */
  readonly zoom: number;
}

const leastText = { pixels: 13, share: 0.7 } as const;
/** The text grows only while the arrows have this much room. */
const roomyPitch = 30;
/** Above and below the lanes of a row. */
export const rowPadding = 4;

export const roomAbove = ({ sheet }: Row): number => (sheet.breaks.length > 0 ? headHeight : rowPadding);

/** A range in the fewest rows that are legible, and then in the largest text. Null if it has too many rows. */
export function fitStretch(
  exchange: Exchange,
  options: LayoutOptions,
  range: Omit<RowRange, 'width'>,
  room: Room,
): FittedStretch | null {
  const from = firstStepOf(exchange, range.from, range.to);
  const height = room.height - (headHeight * room.textSize) / sizes.fontSize;
  const withText = (size: number): FittedStretch | null => {
    const zoom = size / sizes.fontSize;
    const width = room.width / zoom - namesWidth(exchange.trace.setup.processes);
    const rows = wrap(exchange, options, { from, to: range.to, width });
    if (rows === null) return null;
    const free = rows.reduce((rest, row) => rest - roomAbove(row) - rowPadding, height / zoom);
    const shown = laneCountOf(rows) * leastPitch > free ? rows.map(withoutIdleLanes) : rows;
    return { rows: shown, zoom, lanes: fitLanes(laneCountOf(shown), free) };
  };
  const least = Math.max(leastText.pixels, leastText.share * room.textSize);
  const smallest = withText(least);
  if (smallest === null || smallest.lanes.pitch < roomyPitch) return smallest;
  for (let size = room.textSize; size > least; size--) {
    const larger = withText(size);
    if (larger && larger.rows.length <= smallest.rows.length && larger.lanes.pitch >= roomyPitch) return larger;
  }
  return smallest;
}

const laneCountOf = (rows: readonly Row[]): number => rows.reduce((sum, { sheet }) => sum + sheet.tracks.size, 0);

function withoutIdleLanes(row: Row): Row {
  const { tracks, bundles } = row.sheet;
  const ends = new Set(
    bundles.flatMap(({ flights }) => flights.flatMap(({ send, message }) => [send.from, message.to])),
  );
  const busy = [...tracks.values()].filter(({ boxes, process }) => boxes.length > 0 || ends.has(process));
  const kept = new Map(busy.map((track, i) => [track.process, { ...track, row: i }]));
  return kept.size === 0 ? row : { ...row, sheet: { ...row.sheet, tracks: kept } };
}
