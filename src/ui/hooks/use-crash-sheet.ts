import { useEffect, useLayoutEffect, useState } from 'react';
import { createStore, useStore } from 'zustand';
import { type CrashRole, roleOf } from '../../engine/contract/crash-point';
import { at } from '../../engine/kernel/vector';
import { loadCrashTable } from '../../engine/runs/crash-points/list';
import { currentTrace } from '../../engine/runs/selectors';
import { setCrashRole, useCrashRole } from '../../state/page/crash-panel';
import { type CrashSheet, draftSheet, fillSheet } from '../../state/player/acts/crash-sheet';
import type { PlayerState } from '../../state/player/contract';
import { pendingPoint, playedPoint } from '../../state/player/story/played-point';
import { keptStart, originStep } from '../../state/player/story/point-origin';
import { usePlayer, usePlayerStore } from '../../state/player/use-player';
import { inParts } from './in-parts';

/** The outcomes wait this long, so that the rows are painted first. */
const paintMs = 100;

/** The crash points of the current run. Their outcomes arrive one by one, while the stage goes on. Null until the rows are known. */
export function useCrashSheet(): CrashSheet | null {
  const player = usePlayerStore();
  const role = useFollowedRole();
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
      if (inputs.length > 0 && state.entry !== inputs[0]) setSheet(null);
      inputs = next;
      stop.abort();
      stop = new AbortController();
      void fill(state, role, setSheet, stop.signal);
    };
    update();
    const unsubscribe = player.subscribe(update);
    return () => {
      unsubscribe();
      stop.abort();
    };
  }, [player, store, role]);
  return useStore(store);
}

/** The role that the user has chosen. A link, the search and Kill can play a point of the other role, and then the panel follows. */
function useFollowedRole(): CrashRole {
  const player = usePlayerStore();
  const entry = usePlayer((state) => state.entry);
  const played = usePlayer((state) => playedPoint(state)?.trace);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each protocol begins with its leader, and a closed panel has no choice
  useLayoutEffect(() => () => setCrashRole('leader'), [entry]);
  useLayoutEffect(() => {
    const point = played && playedPoint(player.getState())?.point;
    if (point) setCrashRole(roleOf(point));
  }, [player, played]);
  return useCrashRole();
}

const inputsOf = (state: PlayerState): readonly unknown[] => [
  state.entry,
  keptStart(state) ?? at(currentTrace(state.life ?? state).steps, originStep(state)) ?? state.scenario,
  playedPoint(state),
  pendingPoint(state),
];

async function fill(
  state: PlayerState,
  chosen: CrashRole,
  report: (sheet: CrashSheet) => void,
  signal: AbortSignal,
): Promise<void> {
  const table = await loadCrashTable(state.entry);
  if (table === null) return;
  const role = table.followers === undefined ? 'leader' : chosen;
  try {
    const draft = await inParts(draftSheet(state, table, role), signal);
    signal.throwIfAborted();
    report(draft);
    if (draft.rows.every(({ outcome, isReachable }) => outcome !== null || !isReachable)) return;
    await new Promise((resolve) => setTimeout(resolve, paintMs));
    report(await inParts(fillSheet(state, table, role, report), signal));
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}
