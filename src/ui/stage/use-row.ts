import { useMemo } from 'react';
import { isToken, type Place } from '../../engine/contract/story';
import { slice } from '../../engine/kernel/vector';
import { sidesOf } from '../../engine/kernel/world';
import type { AnyWorld } from '../../engine/runs/any-trace';
import type { Lane } from '../../engine/story/telling';
import type { Measures } from '../layout/measures';
import { type Row, rowOf, type Seat } from './row';

/** Where the cards stand. It returns the same objects until a cut or a group changes. */
export function useRow(world: AnyWorld, places: readonly Place[], lanes: readonly Lane[], measures: Measures): Row {
  // Messages would fly through the line at a cut that stops only one direction.
  const sides = sidesOf(world, 1);
  const present = places.map(({ group, kept }, i): Seat => {
    const [id, side] = [world.processes[i]?.id, sides[i]];
    return { id: id as Seat['id'], group, side: side ?? 0, hasDisk: kept !== null };
  });
  const key = JSON.stringify(present);
  const seats = useMemo((): readonly Seat[] => JSON.parse(key), [key]);
  const isFull = useMemo(() => lanes.some(needsTwoLines), [lanes]);
  return useMemo(() => rowOf(seats, measures, isFull), [seats, measures, isFull]);
}

/** Whether the disk of a card ever holds much besides a log or a mark. All cards have the same height for the whole run. */
const needsTwoLines = ({ spans }: Lane): boolean =>
  [...slice(spans)].some(
    ({ place: { kept, cells, namesNewestEntry } }) =>
      namesNewestEntry || (kept !== null && kept.length > 1 && (cells.length > 0 || kept.some(isToken))),
  );
