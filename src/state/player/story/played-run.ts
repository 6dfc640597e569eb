import { createTranslator } from '../../../engine/i18n/translator';
import { firstIndex } from '../../../engine/kernel/first-index';
import { slice } from '../../../engine/kernel/vector';
import { endOf } from '../../../engine/runs/timeline';
import { type KeyScene, keyScenes, keySentencesOf } from '../../../engine/story/key-scenes';
import { quickPace } from '../../../engine/story/quick-pace';
import { usualLatency } from '../../../engine/story/reading';
import type { Scene } from '../../../engine/story/telling';
import type { PlayerState } from '../contract';
import { toldTrace } from './partly-told';
import { currentScene, type PacedRun, secondsToRead, toldRun } from './told-run';

/** Whether messages set the clock, and only key sentences show. */
export const playsQuickly = ({ isLive, isWorkbench }: PlayerState): boolean => isLive && !isWorkbench;

/** The run with the clock at which the player plays it. Exports take `toldRun`, whose clock has time for every sentence. */
export const playedRun = (state: PlayerState): PacedRun => (playsQuickly(state) ? quickRun(state) : toldRun(state));

/** The scene whose sentence is the headline. */
export function headlineScene(state: PlayerState): Scene | null {
  if (!playsQuickly(state) || !state.isPlaying) return currentScene(state);
  const { keys } = quickRun(state);
  return keys[Math.max(0, firstIndex(keys, ({ step }) => step > state.step) - 1)] ?? null;
}

interface RunWithKeys extends PacedRun {
  readonly keys: readonly KeyScene[];
}

const quickRuns = new WeakMap<PacedRun, RunWithKeys>();

export function quickRun(state: PlayerState): RunWithKeys {
  const told = toldRun(state);
  const known = quickRuns.get(told);
  if (known !== undefined) return known;
  const { telling } = told;
  const trace = toldTrace(state);
  const words = createTranslator(state.language);
  const keys = keyScenes(slice(telling.scenes), keySentencesOf(state.entry.story, trace.setup));
  const reading = quickPace({ telling, keys, end: endOf(trace), usual: usualLatency(trace) }, (scene) =>
    secondsToRead(scene, words),
  );
  const run = { ...told, keys, reading };
  quickRuns.set(told, run);
  return run;
}
