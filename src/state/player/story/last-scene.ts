import { createTranslator } from '../../../engine/i18n/translator';
import { isByHand } from '../../../engine/kernel/by-hand';
import type { RequestId, StepIndex } from '../../../engine/kernel/ids';
import { at } from '../../../engine/kernel/vector';
import { currentTrace, runUpTo } from '../../../engine/runs/selectors';
import { lastClaim } from '../../../engine/story/last-claim';
import type { Scene } from '../../../engine/story/telling';
import type { PlayerState } from '../contract';
import { hasActed } from './pace';
import { playedPoint } from './played-point';
import { keptStart } from './point-origin';

/** A selector must return the same object each time. */
const known = new WeakMap<Scene, WeakMap<object, Readonly<Record<string, Scene>>>>();

/** The scene on which a story rests at a step. After an act in Play, it says how the cluster stands. */
export function lastScene(told: Scene, state: PlayerState, step: StepIndex = state.step): Scene {
  const { isLive, isWorkbench, entry, language } = state;
  const trace = currentTrace(state);
  const end = at(trace.steps, step);
  if (!isLive || isWorkbench || end === undefined || !hasActed(state)) return told;
  const bySteps = known.get(told) ?? new WeakMap<object, Readonly<Record<string, Scene>>>();
  const chosen = chosenRequest(state);
  const key = `${language} ${chosen}`;
  const found = bySteps.get(end)?.[key];
  if (found !== undefined) return found;
  const past = runUpTo(trace, step);
  const claim = isByHand(past.head.world)
    ? told.claim
    : lastClaim({ past, entry, told: told.claim, chosen }, createTranslator(language));
  const scene = claim === told.claim ? told : { ...told, claim };
  known.set(told, bySteps.set(end, { ...bySteps.get(end), [key]: scene }));
  return scene;
}

/** The request of a point from When, as long as the user has only looked at its sequel. */
function chosenRequest(state: PlayerState): RequestId | null {
  const played = playedPoint(state);
  return played?.isChosen && keptStart(state) !== null ? played.request : null;
}
