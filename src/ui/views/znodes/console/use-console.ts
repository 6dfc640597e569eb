import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../../../../engine/i18n/use-words';
import { oncePer } from '../../../../engine/kernel/once-per';
import { lastNews } from '../../../../engine/runs/last-news';
import { currentTrace, runUpTo } from '../../../../engine/runs/selectors';
import { usePlayer, usePlayerStore, useThrottledPlayer } from '../../../../state/player/use-player';
import { loadTerminal } from '../../../panels/load-terminal';
import type { TerminalScreen } from '../../../panels/terminal';
import {
  type ConsolePorts,
  type ConsoleStore,
  createConsole,
  hasClients,
  loadedTerminal,
  runNext,
} from './create-console';

const consoleOf = oncePer(createConsole);

/** The console of this player. While it shows, it works through its waiting lines. */
export function useConsole(): ConsolePorts {
  const t = useWords();
  const player = usePlayerStore();
  const store = consoleOf(player);
  const ports = useMemo(
    (): ConsolePorts => ({ store, player, t, load: () => loadTerminal(player) }),
    [store, player, t],
  );
  const hasTranscript = usePlayer(hasClients);
  useEffect(() => {
    if (hasTranscript) void loadedTerminal(ports);
  }, [hasTranscript, ports]);
  const next = useStore(store, ({ waiting, isStarting }) => (isStarting ? undefined : waiting[0]));
  const isBusy = usePlayer(({ running }) => running !== null);
  useEffect(() => {
    if (next === undefined || isBusy) return;
    // One line in each task, so that the page stays usable.
    const timer = setTimeout(() => runNext(ports));
    return () => clearTimeout(timer);
  }, [next, isBusy, ports]);
  return ports;
}

/** What the console has printed up to the moment on the stage. */
export function useScreen(store: ConsoleStore): TerminalScreen | null {
  const entry = usePlayer((state) => state.entry);
  const trace = useThrottledPlayer(currentTrace);
  const step = useThrottledPlayer((state) => lastNews(currentTrace(state), state.step));
  const { terminal, user, memory, own } = useStore(store);
  return useMemo(
    () => terminal?.screenOf(runUpTo(trace, step), entry, { ...store.getState(), user, memory, own }) ?? null,
    [terminal, trace, step, entry, store, user, memory, own],
  );
}
