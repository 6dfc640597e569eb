import { instant } from '../../engine/kernel/ids';
import { stepAt } from '../../engine/runs/timeline';
import type { Interval } from '../../engine/story/pacing';
import type { PlayerState } from './contract';
import type { Life, Shown } from './live/life';

/**
 * The player as headline and views see it: on the copy of the run, once that has news. They do not follow a loop of heartbeats,
 * because their time would jump back. Links, exports and saved runs read the player itself.
 */
export function watched<State extends PlayerState>(state: State): State {
  const { life } = state;
  const news = newsOf(life);
  if (life === null || news === null) return state;
  const rush = rushIn(life);
  const step = rush === null ? news.step : stepAt(life.stretch.trace, rush.from);
  const made = (known.get(state) as State | undefined) ?? { ...state, ...news, step };
  known.set(state, made);
  return made;
}

/** Every view asks in each frame. */
const known = new WeakMap<PlayerState, PlayerState>();

/** The copy, at the moment up to which it does more than repeat heartbeats. Null if it has done nothing else. */
export function newsOf(life: Life | null): Shown | null {
  if (life === null) return null;
  return life.stretch.again === null ? momentOf(life) : life.before;
}

export const momentOf = ({ branches, branch, step, playhead }: Shown): Shown => ({
  branches,
  branch,
  step,
  playhead: instant(Math.floor(playhead)),
});

/** The time that rushes by in this frame. A pause shows the exact moment. */
export const rushIn = ({ stretch: { rush }, playhead, isPaused }: Life): Interval | null =>
  rush !== null && !isPaused && playhead >= rush.from ? rush : null;
