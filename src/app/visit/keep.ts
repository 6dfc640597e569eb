import type { Player } from '../../player/contract';
import type { Memory } from '../../player/memory';
import { lockStep } from '../../player/pair';
import { firstRun, type PlayerStore, player } from '../../player/player';
import { runName } from '../../player/run-name';
import type { Trouble } from '../../sharing/stored';
import { keptKey } from './expected';
import { savedPresent } from './present-runs';
import { moveOldRuns, runs } from './runs';

/** Changes of the view are saved a moment later, and when the page closes. Acts of the user are saved at once. */
const restMs = 1_000;
const restWhilePlayingMs = 5_000;

/** Saves the run from now on. */
export function keepRun(memory: Memory, window: Window): void {
  let timer: number | null = null;
  const told = new Set<Trouble>();
  const { documentElement } = window.document;
  const save = (): void => {
    if (timer !== null) window.clearTimeout(timer);
    timer = null;
    const kept = runs.save(savedPresent(), runName(firstRun().getState()));
    documentElement.toggleAttribute('data-kept', kept.ok);
    if (kept.ok) {
      memory.write(keptKey, '1');
      if (told.size > 0) player.getState().warn(null);
      told.clear();
    } else if (!told.has(kept.reason)) {
      told.add(kept.reason);
      player.getState().warn(kept.problem);
    }
  };
  const saveSoon = (ms: number): void => {
    timer ??= window.setTimeout(save, ms);
    documentElement.removeAttribute('data-kept');
  };
  const follow = (state: Player, before: Player): void => {
    if (state.undoable !== before.undoable) save();
    else if (isWorthKeeping(state, before)) saveSoon(state.isPlaying ? restWhilePlayingMs : restMs);
  };
  const first = firstRun();
  first.subscribe((state, before) => {
    if (state.scenario !== before.scenario) runs.startAnother();
    follow(state, before);
  });
  followSecond(follow, save);
  // The user might have done something before this file had loaded.
  save();
  void moveOldRuns();
  const saveIfDue = (): void => {
    if (timer !== null) save();
  };
  window.addEventListener('pagehide', saveIfDue);
  window.document.addEventListener('visibilitychange', () => {
    if (window.document.visibilityState === 'hidden') saveIfDue();
  });
}

/** Opening or closing a second run also counts as a change. */
function followSecond(follow: Parameters<PlayerStore['subscribe']>[0], changed: () => void): void {
  let stop = lockStep.getState().pair?.runs[1].subscribe(follow);
  lockStep.subscribe(({ pair }, before) => {
    if (pair?.runs[1] === before.pair?.runs[1] && pair?.crux === before.pair?.crux) return;
    stop?.();
    stop = pair?.runs[1].subscribe(follow);
    changed();
  });
}

const keptFields = [
  'scenario',
  'branches',
  'branch',
  'step',
  'selection',
  'speed',
  'breakpoints',
] as const satisfies readonly (keyof Player)[];

const isWorthKeeping = (state: Player, before: Player): boolean =>
  keptFields.some((field) => state[field] !== before[field]);
