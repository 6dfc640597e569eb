import { useEffect, useReducer } from 'react';
import { startInParts } from '../../../../ui/hooks/in-parts';
import {
  type FaultName,
  type FaultRun,
  faultRun,
  momentsFor,
  type Transfer,
  transferIn,
  type VariantName,
} from '../../explain/faults/fault-run';
import type { Moment } from '../../explain/faults/moments';
import { type Outcome, outcomeOf } from '../../explain/faults/outcome';

/** The runs of one fault in one protocol: one run for each moment at which it can happen. */
export interface FaultRuns {
  readonly moments: readonly Moment[];
  /** Null until the run is known. */
  outcomeAt(moment: number): Outcome | null;
  /** Computes the run if it is not known yet. */
  runAt(moment: number): FaultRun | null;
}

/** Runs are deterministic, so they stay valid for the whole visit. */
const transfers = new Map<VariantName, Transfer>();
const known = new Map<string, FaultRuns>();

export function faultRunsOf(variant: VariantName, fault: FaultName): FaultRuns {
  const key = `${variant} ${fault}`;
  const runs = known.get(key) ?? createRuns(variant, fault);
  known.set(key, runs);
  return runs;
}

function createRuns(variant: VariantName, fault: FaultName): FaultRuns {
  const transfer = transfers.get(variant) ?? transferIn(variant);
  transfers.set(variant, transfer);
  const moments = momentsFor(transfer, fault);
  const runs = new Map<number, { readonly run: FaultRun; readonly outcome: Outcome }>();
  return {
    moments,
    outcomeAt: (index) => runs.get(index)?.outcome ?? null,
    runAt: (index) => {
      const moment = moments[index];
      if (moment === undefined) return null;
      const run = runs.get(index)?.run ?? faultRun(transfer, fault, moment.step);
      if (!runs.has(index)) runs.set(index, { run, outcome: outcomeOf(run) });
      return run;
    },
  };
}

/** Computes the missing runs in short parts, and renders after each of them. */
export function useMissingRuns(rows: readonly FaultRuns[]): void {
  const [, render] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    function* compute(): Generator<void> {
      for (const row of rows)
        for (const index of row.moments.keys()) {
          if (row.outcomeAt(index) !== null) continue;
          row.runAt(index);
          render();
          yield;
        }
    }
    return startInParts(compute());
  }, [rows]);
}
