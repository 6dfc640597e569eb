import type { Cause } from '../../../engine/kernel/cause';
import { firstIndex } from '../../../engine/kernel/first-index';
import { worldAt } from '../../../engine/kernel/run';
import { currentTrace } from '../../../engine/runs/selectors';
import { stepAt } from '../../../engine/runs/timeline';
import type { ChangedVote } from '../../../engine/story/changed-votes';
import { secondAt } from '../../../engine/story/reading';
import type { PlayerState } from '../contract';
import { playsQuickly } from './pace';
import { headlineScene, keyOf, quickRun } from './played-run';

/** How long the cause of a changed vote shows. If the changes are closer than `least`, it would only flicker. */
const causeSeconds = { least: 0.5, most: 1.3 };

/** The cause on the stage. That of a key sentence also shows in a pause, because the user may have paused to read it. */
export function shownCause(state: PlayerState): Cause | undefined {
  const scene = headlineScene(state);
  if (scene === null || !playsQuickly(state)) return scene?.claim.cause;
  return changedVoteCause(state) ?? scene.claim.cause ?? keyOf(scene, state).claim.cause;
}

/** A selector must return the same object each time. */
const causes = new WeakMap<ChangedVote, Cause | undefined>();

/** Why a card has just changed its vote. A user who steps from sentence to sentence gets the cause of the sentence instead. */
function changedVoteCause(state: PlayerState): Cause | undefined {
  const { playhead, isPlaying, isAtSentence, life, entry } = state;
  if (life !== null || (isAtSentence && !isPlaying)) return undefined;
  const { changes, reading } = quickRun(state);
  const change = changes[firstIndex(changes, ({ to }) => to > playhead) - 1];
  if (change === undefined || change.least < causeSeconds.least) return undefined;
  if (secondAt(reading, playhead) - secondAt(reading, change.to) > causeSeconds.most) return undefined;
  if (!causes.has(change)) {
    const trace = currentTrace(state);
    const step = stepAt(trace, change.to);
    causes.set(change, entry.story.changedVoteCause?.(change.process, worldAt(trace, step - 1), worldAt(trace, step)));
  }
  return causes.get(change);
}
