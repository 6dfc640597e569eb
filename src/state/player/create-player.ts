import { createStore } from 'zustand/vanilla';
import { assert } from '../../engine/kernel/assert';
import { commandsAfter } from '../../engine/runs/command-text';
import type { OpenRun } from '../../engine/runs/opening';
import { anew, openScenario } from '../../engine/runs/opening';
import type { Registry } from '../../engine/runs/registry';
import { currentTrace } from '../../engine/runs/selectors';
import { createActing, longestLog } from './acts/acting';
import { createBranching } from './acts/branching';
import { createHistory, remembering } from './acts/history';
import { notLoaded } from './acts/not-loaded';
import { showPoint } from './acts/show-point';
import type { Manner, Player, PlayerStore } from './contract';
import { createBreaking } from './playback/breaking';
import { createLooking } from './playback/looking';
import type { Clock } from './playback/playback';
import { createScenes } from './playback/scenes';
import { createTransports, type Store } from './playback/transport';
import { fresh, newRun, resting, storeOver } from './player-state';
import { startOfStory } from './story/beginning';
import { headingIn } from './story/heading';
import { scriptPace } from './story/pace';
import { markWatchedPoints } from './story/played-point';

/** Creates a player at the beginning of a scenario, by default the first known one. It is paused. */
export function createPlayer(
  registry: Registry,
  clock: Clock,
  { scenario: wanted, ...start }: Partial<Manner & { readonly scenario: string }> = {},
): PlayerStore {
  const { scenarios } = registry;
  const scenario = scenarios.find(({ id }) => id === wanted) ?? scenarios[0];
  assert(scenario !== undefined, 'the registry has a scenario to show first');
  const opened = openScenario(scenario, registry);
  assert(opened.ok, 'the first scenario can be opened');
  return playerOf(opened, registry, clock, start);
}

/** Creates a player at the beginning of a run. It is paused. */
export function playerOf(
  run: OpenRun,
  registry: Registry,
  clock: Clock,
  { language = 'en', isWorkbench = true }: Partial<Manner>,
): PlayerStore {
  const player = createStore<Player>()((set, get) => {
    const store = storeOver(get, set);
    const [transport] = createTransports([store], clock);
    assert(transport !== undefined, 'each run has a transport');
    return {
      ...resting,
      language,
      isWorkbench,
      ...newRun(run, language, registry),
      ...createLooking(store),
      ...createScenes(store),
      ...transport,
      ...createBranching(store),
      ...createBreaking(store),
      ...createHistory(store),
      ...createActingAndOpening(store, registry),
    };
  });
  markWatchedPoints(player);
  // React uses this when it renders the page to text, and must get the current state.
  return { ...player, getInitialState: player.getState };
}

/** Acts, and everything that opens another run. A command can do both. */
function createActingAndOpening(store: Store, first: Registry) {
  let registry = first;
  const { get } = store;
  const acting = createActing(store);
  const playPoint = async (id: string, isRetry: boolean): Promise<boolean> => {
    const clicked = get();
    return (await import('./acts/play-point')).playPoint(store, clicked, id, isRetry);
  };
  return {
    ...acting,
    playPoint: (id) => playPoint(id, false),
    tryPointAgain: (id) => playPoint(id, true),
    showPoint: (reached) => showPoint(store, reached),
    // A question at the end of a run can lead to another run.
    command: (line, options) => {
      const { scenarios } = registry;
      const next = scenarios.find(({ id }) => line === `open ${id}`);
      if (next === undefined) return acting.command(line, options);
      get().open(next);
      if (!get().isWorkbench) get().seek(startOfStory(get()));
      get().play();
      return true;
    },
    addClient: async (server) => {
      const code = await import('./acts/add-client').catch(() => null);
      return code === null ? notLoaded : code.addClient(store, registry, server ?? null);
    },
    callClient: async (line) => {
      const code = await import('./acts/client-line').catch(() => null);
      if (code !== null) return code.callClient(store, registry, line);
      get().tell({ ...notLoaded.reason, kind: 'error' });
      return false;
    },
    know: (whole) => {
      registry = whole;
    },
    // If the scenario has a mistake, the current run stays and the page shows the problem.
    open: (scenario, run) => {
      get().pause();
      const opened = run ? ({ ok: true, ...run } as const) : openScenario(scenario, registry);
      if (!opened.ok) return store.set({ notice: null, problem: opened.problem });
      store.set({ ...newRun(opened, get().language, registry), ...remembering(get(), get().title) });
    },
    show: (run, view) => {
      get().pause();
      const { entry, scenario, scriptEnd } = run;
      store.set({
        ...fresh,
        ...run,
        ...{ scenario: anew(scenario), ...headingIn(scenario, get().language) },
        ...scriptPace(scenario, registry),
        commandLog: commandsAfter(currentTrace(run), scriptEnd, entry, longestLog),
        ...view,
        ...remembering(get(), get().title),
      });
    },
  } satisfies Partial<Player>;
}
