import { type Draft, touch } from './draft';
import { bottomOf } from './row-size';
import type { Row, Track } from './rows';

/** So many of the last fixed rows can still gain dots, heads and marks. */
const reach = { live: 10, still: 24 } as const;

export const firstInReach = ({ rows, isStill }: Draft): number => rows.length - reach[isStill ? 'still' : 'live'];

/** The rows that a new dot or mark may join. */
export const openRows = (draft: Draft): readonly Row[] => [
  ...draft.rows.slice(Math.max(0, draft.ceiling, firstInReach(draft))),
  ...draft.floating,
];

/** Whether a row stands below another, or can get there. */
export function canFollow(draft: Draft, row: Row, before: Row | null): boolean {
  if (before === null || before.position < row.position) return true;
  const canMove = draft.floating.has(row) || (draft.isStill && row.position > draft.ceiling);
  return canMove && !pastOf(before, row.position).has(row);
}

/** Whether a lane keeps its order if its next event stands in this row. */
export const isFree = (draft: Draft, row: Row, { last }: Track): boolean => last === row || canFollow(draft, row, last);

/** Keeps a row below another. `canFollow` must hold. */
export function follow(draft: Draft, row: Row, before: Row | null): void {
  if (before === null || before === row) return;
  if (!row.after.includes(before)) row.after.push(before);
  if (draft.floating.has(row) || before.position < row.position) return;
  fix(draft, before);
  const past = pastOf(before, row.position);
  const tail = draft.rows.splice(row.position);
  for (const each of tail) if (past.has(each)) append(draft, each);
  for (const each of tail) if (!past.has(each)) append(draft, each);
}

/** Puts an event of a lane into a row. Its step is an earlier one if a message gets its row only when it arrives. */
export function occupy(draft: Draft, row: Row, track: Track, step: number = draft.step): void {
  follow(draft, row, track.last);
  touch(draft, row);
  track.last = row;
  track.lastStep = step;
  for (const flight of track.folded) {
    if (flight.send.step >= step) flight.below = row;
    else {
      track.folded.delete(flight);
      flight.startsInRow = flight.below === row;
    }
  }
}

/** Gives a floating row its position, below all that it depends on. `waiting` are the rows that will follow it. */
export function fix(draft: Draft, row: Row | null, waiting: readonly Row[] = []): void {
  if (row === null || !draft.floating.has(row)) return;
  const chain = [...waiting, row];
  for (const before of row.after) fix(draft, before, chain);
  if (row.type === 'arrows' && !draft.isStill)
    for (const { to, end } of row.flights) {
      // An older answer of a receiver goes first. Otherwise this message could no longer arrive level.
      const { last } = to;
      if (end !== null || last?.type !== 'arrows' || last.key >= row.key || !draft.floating.has(last)) continue;
      if (last.flights.some((each) => each.to !== last.flights[0]?.to)) continue;
      const past = pastOf(last, last.position);
      if (!chain.some((each) => past.has(each))) fix(draft, last, chain);
    }
  draft.floating.delete(row);
  row.fixedAt = draft.step;
  append(draft, row);
}

export function fixAll(draft: Draft): void {
  for (const row of draft.floating) fix(draft, row);
}

/** The floating rows, each after those that it depends on. */
export function floatingInOrder({ floating }: Draft): readonly Row[] {
  const ordered = new Set<Row>();
  for (const row of floating) pastOf(row, row.position, ordered);
  return [...ordered];
}

function append({ rows, hasRoomToWrite }: Draft, row: Row): void {
  row.top = bottomOf(rows.at(-1), hasRoomToWrite);
  row.position = rows.push(row) - 1;
}

/** The rows from a position on that must stand above a row, and then that row. */
function pastOf(row: Row, from: number, found: Set<Row> = new Set()): ReadonlySet<Row> {
  if (row.position < from || found.has(row)) return found;
  for (const before of row.after) pastOf(before, from, found);
  return found.add(row);
}
