import { useEffect, useState } from 'react';
import { createStore, useStore } from 'zustand';
import { at } from '../../engine/kernel/vector';
import { loadCrashTable } from '../../engine/runs/crash-points/list';
import { currentTrace } from '../../engine/runs/selectors';
import { type CrashSheet, draftSheet, fillSheet } from '../../state/player/acts/crash-sheet';
import type { PlayerState } from '../../state/player/contract';
import { pendingPoint, playedPoint } from '../../state/player/story/played-point';
import { keptStart, originStep } from '../../state/player/story/point-origin';
import { usePlayerStore } from '../../state/player/use-player';
import { inParts } from './in-parts';

/** The outcomes wait this long, so that the rows are painted first. */
const paintMs = 100;

/** The crash points of the current run. Their outcomes arrive one by one, while the stage goes on. Null until the rows are known. */
export function useCrashSheet(): CrashSheet | null {
  const player = usePlayerStore();
  // React draws the change of a store at once. Its own state could wait behind the story of a point.
  const [store] = useState(() => createStore<CrashSheet | null>(() => null));
  useEffect(() => {
    const setSheet = (sheet: CrashSheet | null): void => store.setState(sheet, true);
    let inputs: readonly unknown[] = [];
    let stop = new AbortController();
    const update = (): void => {
      const state = player.getState();
      const next = inputsOf(state);
      if (next.every((input, i) => input === inputs[i])) return;
      if (state.entry !== inputs[0]) setSheet(null);
      inputs = next;
      stop.abort();
      stop = new AbortController();
      void fill(state, setSheet, stop.signal);
    };
    update();
    const unsubscribe = player.subscribe(update);
    return () => {
      unsubscribe();
      stop.abort();
    };
  }, [player, store]);
  return useStore(store);
}

const inputsOf = (state: PlayerState): readonly unknown[] => [
  state.entry,
  keptStart(state) ?? at(currentTrace(state.life ?? state).steps, originStep(state)) ?? state.scenario,
  playedPoint(state),
  pendingPoint(state),
];

async function fill(state: PlayerState, report: (sheet: CrashSheet) => void, signal: AbortSignal): Promise<void> {
  const table = await loadCrashTable(state.entry);
  if (table === null) return;
  try {
    const draft = await inParts(draftSheet(state, table), signal);
    signal.throwIfAborted();
    report(draft);
    if (draft.rows.every(({ outcome, isReachable }) => outcome !== null || !isReachable)) return;
    await new Promise((resolve) => setTimeout(resolve, paintMs));
    report(await inParts(fillSheet(state, table, report), signal));
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}
