import { currentTrace } from '../../../engine/runs/selectors';
import type { PlayerState } from '../contract';
import { firstStretch, isFull } from '../live/live-stretch';
import { isBroken } from '../run/advance';
import { isByHandNow } from '../run/by-hand';
import { livesOn } from '../story/story-end';
import { isMoving } from './is-moving';
import { hasEnded } from './transport';

/** `rushing`: to a distant event. `paused`: by the user, with news to come. `long`: paused, because the copy has grown too much. */
export type ClusterStatus = 'idle' | 'busy' | 'rushing' | 'paused' | 'long' | 'full';

/** What a live cluster does after its story. Null before that, and wherever a run has an end. */
export function clusterStatus(state: PlayerState): ClusterStatus | null {
  if (!livesOn(state) || state.isPlaying || !hasEnded(state) || isByHandNow(state)) return null;
  const { life, entry } = state;
  if (!isMoving(state) && isFull(currentTrace(life ?? state))) return 'full';
  if (life?.halt) return life.halt;
  const stretch = life?.stretch ?? firstStretch(entry)(currentTrace(state));
  if (stretch === null || stretch.again !== null) return 'idle';
  if (!isMoving(state)) return 'paused';
  return stretch.rush === null ? 'busy' : 'rushing';
}

/** Whether a live cluster stands at a broken property, with more of its story to come. */
export const isPausedAtAlarm = (state: PlayerState): boolean =>
  livesOn(state) &&
  !isMoving(state) &&
  isBroken(currentTrace(state), state.step) &&
  !hasEnded(state) &&
  !isByHandNow(state);

/** Whether nothing is due, or the same messages repeat. */
export const isIdle = (state: PlayerState): boolean => clusterStatus(state) === 'idle';

/** Whether it is idle, and no lost message can change that. */
export const isSteady = (state: PlayerState): boolean => isIdle(state) && idleNote(state) === 'idle';

/** Whether something will still change, although the story is over. */
export function hasNewsAhead(state: PlayerState): boolean {
  const status = clusterStatus(state);
  return status !== null && status !== 'idle' && status !== 'full';
}

/** The id of the text that stands below the cards after the story. Null while the headline has the news. */
export function endNote(state: PlayerState): string | null {
  const status = clusterStatus(state);
  if (status === null) return 'story.over';
  return status === 'busy' ? null : `story.cluster.${status === 'idle' ? idleNote(state) : status}`;
}

/** A loop shows what a lossy cluster mostly does, and not all that it can do. */
function idleNote(state: PlayerState): 'idle' | 'lossy' | 'silent' {
  const { life, entry } = state;
  const stretch = life?.halt ? null : (life?.stretch ?? firstStretch(entry)(currentTrace(state)));
  const traffic = stretch && 'traffic' in stretch ? stretch.traffic : 'none';
  if (traffic === 'lossy') return 'lossy';
  return traffic === 'none' && currentTrace(state).setup.timing.loss ? 'silent' : 'idle';
}
