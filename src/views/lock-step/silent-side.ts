import { alignedStop } from '../../player/lock-step';
import type { Pair } from '../../player/pair';
import { currentScene } from '../../player/told-run';

/** Of two runs that differ only in a rule, the one that has kept its sentence since the stop before. -1 if both or neither have. */
export function silentSide(pair: Pair): number {
  // While they play, the sides take turns too quickly.
  if (pair.crux === undefined || pair.runs[0].getState().isPlaying || pair.isAtLastStop()) return -1;
  const before = alignedStop(pair, -1);
  const areOld = pair.runs.map((run, side) => (currentScene(run.getState())?.at ?? 0) <= (before?.[side] ?? -1));
  return areOld.includes(false) ? areOld.indexOf(true) : -1;
}
