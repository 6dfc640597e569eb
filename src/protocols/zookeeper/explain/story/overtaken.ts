import type { ProcessId } from '../../../../engine/kernel/ids';
import { worldAt } from '../../../../engine/kernel/run';
import type { Past } from '../../../../engine/kernel/story';
import type { Step } from '../../../../engine/kernel/trace';
import { at, toArray } from '../../../../engine/kernel/vector';
import type { ZooKeeper } from '../../model/state';
import { adoptedCandidate } from './ballot';

/**
 * The server that others voted for before this candidate took part: before it began to look, or before a later act, such as a heal.
 * Null if there was none. It reads only the steps up to `upTo`.
 */
export function overtakenBy(
  past: Past<ZooKeeper>,
  candidate: ProcessId,
  upTo: number = past.steps.length,
): ProcessId | null {
  const began = toArray(past.milestones).findLast(
    ({ milestone, process, step }) => milestone === 'electionStarted' && process === candidate && step <= upTo,
  );
  if (began === undefined) return null;
  const acts = toArray(past.interventions).filter(({ step }) => began.step < step && step <= upTo);
  const favourites = [began, ...acts].map(({ step }) => favouriteBefore(past, step));
  return favourites.findLast((id) => id !== null && id !== candidate) ?? null;
}

/** Each vote of an election asks for the same few worlds, and replaying one is slow. */
const replayed = new WeakMap<Step<ZooKeeper>, ProcessId | null>();

function favouriteBefore(past: Past<ZooKeeper>, index: number): ProcessId | null {
  const step = at(past.steps, index);
  if (step === undefined) return null;
  if (!replayed.has(step)) replayed.set(step, adoptedCandidate(worldAt(past, index - 1)));
  return replayed.get(step) ?? null;
}
