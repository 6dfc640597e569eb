import type { LogCell } from '../../../engine/contract/answers';
import type { Claim } from '../../../engine/contract/story';
import { coveredIn, entryIn, isNamed, type Sheet } from './sheet';

/** For each line of a sheet, the slots that get a ring. */
export type Rings = readonly (readonly number[])[];

/** Rings the entries that the reader points at, or else those that the claim speaks of. */
export function ringsIn({ lines }: Sheet, claim: Claim | undefined, pointed: string | null): Rings {
  const { index, noted = index, term } = claim?.says.values ?? {};
  const inEveryLog = typeof noted === 'number' ? [{ slot: noted - 1, era: term }] : [];
  return lines.map(({ row }) => {
    if (pointed !== null)
      return row.entries.flatMap((entry, i) => (entry && isNamed(entry, pointed) ? coveredIn(row) + i : []));
    return (claim?.entries?.filter(({ process }) => process === row.id) ?? inEveryLog).flatMap(({ slot, era }) => {
      const entry = entryIn(row, slot);
      return entry && (era === undefined || era === entry.era) ? slot : [];
    });
  });
}

/** The slots whose command one of these texts names. */
export const slotsQuoted = ({ lines }: Sheet, quotes: readonly string[]): readonly number[] =>
  quotes.flatMap((quote) =>
    lines.flatMap(({ row }) => {
      const last = row.entries.findLastIndex((entry) => entry && entry.label !== quote && isNamed(entry, quote));
      return last < 0 ? [] : coveredIn(row) + last;
    }),
  );

export const ringsAround = ({ lines }: Sheet, cells: readonly LogCell[]): Rings =>
  lines.map(({ row }) => cells.filter(({ process }) => process === row.id).map(({ slot }) => slot));
