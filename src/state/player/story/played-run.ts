import { createTranslator } from '../../../engine/i18n/translator';
import { assert } from '../../../engine/kernel/assert';
import { isByHand } from '../../../engine/kernel/by-hand';
import { firstIndex } from '../../../engine/kernel/first-index';
import type { StepIndex } from '../../../engine/kernel/ids';
import { oncePer } from '../../../engine/kernel/once-per';
import { slice } from '../../../engine/kernel/vector';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import { endOf, lastStep } from '../../../engine/runs/timeline';
import { type ChangedVote, changedVotes } from '../../../engine/story/changed-votes';
import { type KeyScene, keyScenes, keySentencesOf, restingScene } from '../../../engine/story/key-scenes';
import { quickPace } from '../../../engine/story/quick-pace';
import { usualLatency } from '../../../engine/story/reading';
import type { Scene } from '../../../engine/story/telling';
import type { PlayerState } from '../contract';
import { lastBootOf, startOfStory } from './beginning';
import { lastScene } from './last-scene';
import { playsQuickly } from './pace';
import { toldTrace } from './partly-told';
import { playedPoint } from './played-point';
import { pointStory } from './point-story';
import { isTold } from './story-end';
import { tabOpening } from './tab-opening';
import { currentScene, type PacedRun, secondsToRead, toldRun } from './told-run';

/** The run with the clock at which the player plays it. Exports take `toldRun`, whose clock has time for every sentence. */
export const playedRun = (state: PlayerState): PacedRun => (playsQuickly(state) ? quickRun(state) : toldRun(state));

/** The scene whose sentence is the headline: a key scene while time passes, and a whole one in a pause and at the end. */
export function headlineScene(state: PlayerState): Scene | null {
  const scene = toldHeadline(state);
  if (scene === null || state.isPlaying || !state.isLive) return scene;
  const isOver = isAtEnd(state) || (state.life !== null && scene.step <= state.life.storyEnd);
  return isOver ? lastScene(scene, state) : scene;
}

function toldHeadline(state: PlayerState): Scene | null {
  const scene = currentScene(state);
  if (scene === null || !playsQuickly(state) || isByHand(worldAtPlayhead(state))) return scene;
  const { isPlaying, life } = state;
  // The election after a crash point can begin in the middle of a scene.
  if (isPlaying) return keyOf({ step: state.step < scene.step ? scene.step : state.step }, state);
  if (isAtEnd(state)) return restingScene(keyOf(scene, state));
  if (life === null || (life.isPaused && scene.step > life.storyEnd)) return scene;
  return liveHeadline(scene, state, life.storyEnd);
}

/** Whether the run of a tab asks for the kill at the playhead. */
export function invitesKill(state: PlayerState): boolean {
  const scene = state.isTabRun && playsQuickly(state) ? currentScene(state) : null;
  return scene !== null && keyOf(scene, state).invitesKill === true;
}

/** In a live copy, the sentence on which the story has ended stays for as long as it is true. */
export function liveHeadline(scene: Scene, state: PlayerState, storyEnd: StepIndex): Scene {
  const key = keyOf(scene, state);
  if (key.isOutcome && key.step <= storyEnd) return key.whole;
  return scene.step <= storyEnd ? scene : key;
}

/** Whether no sentence can follow. The end of a stretch of a live copy is no end, because the next one can have news. */
function isAtEnd(state: PlayerState): boolean {
  const { life, isAtSentence, step, playhead } = state;
  if (life !== null) return life.stretch.again !== null || life.halt === 'idle';
  return !isAtSentence && isTold(state, { trace: currentTrace(state), step, playhead });
}

/** The key scene that covers a scene. */
export function keyOf(scene: Pick<Scene, 'step'>, state: PlayerState): KeyScene {
  const { keys } = quickRun(state);
  const key = keys[firstIndex(keys, ({ step }) => step > scene.step) - 1];
  assert(key !== undefined, 'the first scene is a key scene');
  return key;
}

interface RunWithKeys extends PacedRun {
  readonly keys: readonly KeyScene[];
  readonly changes: readonly ChangedVote[];
  /** The same run is shorter when its crash point plays again. */
  readonly isFirstPoint: boolean | undefined;
}

const quickRuns = new WeakMap<PacedRun, RunWithKeys>();

export function quickRun(state: PlayerState): RunWithKeys {
  const told = toldRun(state);
  const known = quickRuns.get(told);
  const isFirstPoint = playedPoint(state)?.isFirst;
  if (known !== undefined && known.isFirstPoint === isFirstPoint) return known;
  const { telling, opening } = told;
  const trace = toldTrace(state);
  const words = createTranslator(state.language);
  const plainKeys = keyScenes(slice(telling.scenes), keySentencesOf(state.entry.story, trace.setup));
  const ofTab = tabOpening(plainKeys, state);
  const start = opening !== null && opening.step < state.scriptEnd ? startOfStory(state) : lastBootOf(state);
  const usual = usualLatency(trace);
  const votes = changedVotes(telling.lanes, usual);
  const restsOn = (key: KeyScene): Scene => lastScene(restingScene(key), state, lastStep(trace));
  const paced = { telling, restsOn, start, opensInMotion: ofTab !== null, end: endOf(trace), usual };
  const clockOf = oncePer((keys: readonly KeyScene[]) =>
    quickPace({ ...paced, keys, changes: unrushed(votes, keys) }, (scene) => secondsToRead(scene, words)),
  );
  const keys = pointStory(ofTab ?? plainKeys, state, clockOf);
  const run = { ...told, keys, changes: unrushed(votes, keys), reading: clockOf(keys), isFirstPoint };
  quickRuns.set(told, run);
  return run;
}

/** The changed votes that get their own time, and a cause on their card. */
const unrushed = (changes: readonly ChangedVote[], keys: readonly KeyScene[]): readonly ChangedVote[] =>
  changes.filter(({ to }) => !keys[firstIndex(keys, ({ at }) => at > to) - 1]?.isRushed);
