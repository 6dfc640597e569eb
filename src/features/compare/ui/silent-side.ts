import { alikeId } from '../../../engine/findings/found-id';
import { isNote } from '../../../engine/narration/notes';
import { jitter } from '../../../state/page/compare/differences';
import { alignedStop } from '../../../state/page/compare/lock-step';
import type { Pair } from '../../../state/page/compare/pair';
import { currentScene } from '../../../state/player/story/told-run';

/** Of two runs of the checker, the one that has kept its sentence since the stop before. -1 if both or neither have. */
export function silentSide(pair: Pair): number {
  const [ours, theirs] = pair.runs.map((run) => currentScene(run.getState()));
  // Two runs that looked alike end one after the other.
  if (pair.runs[1].getState().scenario.id === alikeId && ours && theirs)
    return Math.abs(ours.at - theirs.at) < jitter || isNote(ours.claim) ? -1 : Number(theirs.at < ours.at);
  // While they play, the sides take turns too quickly.
  if (pair.crux === undefined || pair.runs[0].getState().isPlaying || pair.isAtLastStop()) return -1;
  const before = alignedStop(pair, -1);
  const areOld = pair.runs.map((run, side) => (currentScene(run.getState())?.at ?? 0) <= (before?.[side] ?? -1));
  return areOld.includes(false) ? areOld.indexOf(true) : -1;
}
