import type { Algorithm, Handler, Line } from '../../../engine/contract/algorithm';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { actorOf, arrivalIn } from '../../../engine/kernel/run';
import type { Step } from '../../../engine/kernel/trace';
import { at, slice } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { currentTrace, stepAtPlayhead } from '../../../engine/runs/selectors';
import { lastStep } from '../../../engine/runs/timeline';
import { handlingsFrom } from '../../../engine/story/handling';
import { listingsOf, takesEffect } from '../../../engine/story/listing';
import { watchedProcess } from '../../../state/player/acts/targets';
import type { PlayerState } from '../../../state/player/contract';
import { currentScene, sceneAt, stopOf, toldRun } from '../../../state/player/story/told-run';
import { toldStep } from './told-step';

export type AnyStep = Step<ProtocolTypes>;

/** A line in one of the handlers that have it. */
export interface LinePlace {
  readonly handler: Handler;
  readonly line: Line;
}

/**
 * The step that the view shows: the one that the sentence is about, unless the user has gone to a single step. `sought` is the
 * last one that the view itself went to. If another process is selected, it is the last step of that one.
 */
export function shownStep(state: PlayerState, algorithm: Algorithm, sought: AnyStep | null): AnyStep | null {
  const heartbeat = livingStep(state);
  if (heartbeat !== null) return heartbeat;
  const index = isAtSingleStep(state, sought)
    ? state.step
    : toldStep(algorithm, currentTrace(state), currentScene(state)).index;
  const found = nearestStep(currentTrace(state), index, -1, watchedProcess(state));
  if (state.isPlaying || found?.index === index) return found;
  return nearestStep(currentTrace(state), state.step, -1, watchedProcess(state));
}

/** After the story: the last step of the selected process, or else the last arrival of a heartbeat. Every step would flicker. */
function livingStep(state: PlayerState): AnyStep | null {
  if (state.life === null) return null;
  const [{ steps }, process] = [currentTrace(state.life), watchedProcess(state)];
  const isHeartbeat = (step: AnyStep): boolean =>
    step.cause !== null && arrivalIn(step) !== null && arrivalIn(at(steps, step.cause)) === null;
  const lived = [...slice(steps, state.step + 1, state.life.step + 1)];
  return lived.findLast((step) => (process === null ? isHeartbeat(step) : isBy(step, process))) ?? null;
}

/** A pause falls between two steps, so it keeps what the user was reading. */
function isAtSingleStep(state: PlayerState, sought: AnyStep | null): boolean {
  const step = stepAtPlayhead(state);
  if (state.isPlaying || step === null) return false;
  if (state.isWorkbench || step === sought) return true;
  const stop = stopOf(state, sceneAt(toldRun(state), step.index));
  return step.at === state.playhead && step.at !== stop && step.index !== lastStep(currentTrace(state));
}

const isBy = (step: AnyStep, process: ProcessId | null): boolean => process === null || actorOf(step) === process;

/** The first step of a process, or of any, from an index on in one direction. */
export function nearestStep({ steps }: AnyTrace, from: number, way: 1 | -1, process: ProcessId | null): AnyStep | null {
  for (let step = at(steps, from); step !== undefined; step = at(steps, step.index + way))
    if (isBy(step, process)) return step;
  return null;
}

/** The first step from an index on in which a line takes effect. */
export function stepRunning(
  trace: AnyTrace,
  from: number,
  { handler, line }: LinePlace,
  process: ProcessId | null,
): AnyStep | null {
  for (const [step, handling] of handlingsFrom(trace, from)) {
    if (handling === null || !isBy(step, process)) continue;
    const [listing] = listingsOf({ handlers: [handler] }, handling);
    if (listing?.rows.some((row) => row.line === line && takesEffect(row))) return step;
  }
  return null;
}
