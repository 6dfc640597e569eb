import { type DrawContext, paintOf } from './canvas';
import { bottomOf, lineOffset } from './row-size';
import { bendLength, type Flight, longestBend, type Row } from './rows';
import type { Shape } from './shapes';
import { line } from './signs';

const [radius, stubLength] = [5, 8];

const directionOf = ({ from, to }: Flight): number => Math.sign(to.x - from.x);

/** Between close lanes, bends leave room for a head. */
const gutterOf = (flight: Flight, pitch: number): number =>
  flight.from.x + directionOf(flight) * (pitch < 60 ? 6 + 3 * flight.gutter : 9 + 4 * flight.gutter);

/** Where a bend has become level. Its late row draws the rest. */
export const turnOf = (flight: Flight, pitch: number): number => gutterOf(flight, pitch) + directionOf(flight) * radius;

/** The lines that run down from these rows, or to them. */
export function drawBends(context: DrawContext, rows: readonly Row[]): readonly Shape[] {
  const { draft, step, top, bottom } = context;
  const lineOf = (row: Row): number => row.top + lineOffset(row, draft.hasRoomToWrite);
  const shapes = new Map<string, Shape>();
  for (const flight of rows.flatMap((row) => (row.type === 'late' ? [...row.flights, ...row.bends] : row.bends))) {
    const { from, row, below, end } = flight;
    if (!end?.row || end.step > step) continue;
    const [x, y2] = [gutterOf(flight, draft.pitch), lineOf(end.row)];
    const origin = row ?? (flight.startsInRow ? below : null);
    const y1 = origin ? lineOf(origin) : bottomOf(below ?? undefined, draft.hasRoomToWrite) - 1;
    const [start, turn] = [
      `M${from.x} ${y1}L${x} ${y1 + 6}`,
      `V${y2 - radius}q0 ${radius} ${directionOf(flight) * radius} ${radius}`,
    ];
    const [style, paint] = [end.fate === 'lost' ? 'lost' : 'bend', paintOf(context, end.row)] as const;
    const add = (d: string, highest: number, lowest: number): void => {
      if (lowest > top && highest < bottom) shapes.set(d, line(d, style, paint));
    };
    if (bendLength(flight, end.row.position) <= longestBend.drawnWhole) add(start + turn, y1, y2);
    else {
      // Without a dot and a label, a start would only puzzle.
      if (row) add(`${start}v${stubLength}`, y1, y1 + 6 + stubLength);
      add(`M${x} ${y2 - radius - stubLength}${turn}`, y2 - radius - stubLength, y2);
    }
  }
  return [...shapes.values()];
}
