import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Registry } from '../../../engine/runs/registry';
import { usePage } from '../../../state/page/use-page';
import { inParts } from '../../hooks/in-parts';
import { drawStrip, type Strip } from './strip';

/** Runs are deterministic, so a strip stays valid for the whole visit. */
const known = createStore<ReadonlyMap<string, Strip | null>>()(() => new Map());

/** The picture of a shipped run, or null until it is drawn. */
export const useStrip = (id: string): Strip | null => useStore(known, (strips) => strips.get(id) ?? null);

/** After a key press, the page first waits for the next one. */
const patienceMs = 300;

/** Loads and draws the missing strips, one after another. A run that does not load has none. */
export function useDrawnStrips(
  ids: readonly string[],
  loadRun: (id: string) => Promise<{ readonly registry: Registry }>,
): void {
  const language = usePage((state) => state.language);
  useEffect(() => {
    const stop = new AbortController();
    const drawAll = async (): Promise<void> => {
      for (const id of ids.filter((each) => !known.getState().has(each))) {
        const loaded = await loadRun(id).catch(() => null);
        if (loaded === null) continue;
        const { scenarios } = loaded.registry;
        const source = scenarios.find((each) => each.id === id);
        if (source === undefined) continue;
        const strip = await inParts(drawStrip(source, loaded.registry, language), stop.signal);
        known.setState((strips) => new Map(strips).set(id, strip), true);
        // A short run needs only one part, and several of those must not block a key.
        await new Promise((resolve) => setTimeout(resolve));
      }
    };
    const timer = setTimeout(
      () => drawAll().catch((error: unknown) => stop.signal.aborted || reportError(error)),
      patienceMs,
    );
    return () => {
      clearTimeout(timer);
      stop.abort();
    };
  }, [ids, loadRun, language]);
}
