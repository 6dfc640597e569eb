import { useEffect, useReducer } from 'react';
import { type CountedWrite, countWrite, type Measured } from '../../engine/runs/counted-write';
import { startInParts } from '../../ui/hooks/in-parts';

export const sizes = [3, 5, 7] as const;
export type Size = (typeof sizes)[number];

/** Runs are deterministic, so they stay valid for the whole visit. */
const known = new Map<string, CountedWrite>();
const keyOf = ({ entry }: Measured, size: Size): string => `${entry.protocol.id} ${size}`;

/** The run of a protocol with this many servers. Undefined until it is known. */
export const countIn = (measured: Measured, size: Size): CountedWrite | undefined => known.get(keyOf(measured, size));

/** Counts the missing runs in short parts, and renders after each run. */
export function useCounts(measured: readonly Measured[]): void {
  const [, render] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    function* count(): Generator<void> {
      for (const size of sizes)
        for (const each of measured) {
          if (countIn(each, size) !== undefined) continue;
          known.set(keyOf(each, size), yield* countWrite(each, size));
          render();
          yield;
        }
    }
    return startInParts(count());
  }, [measured]);
}
