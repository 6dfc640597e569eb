// Where the player is. The four positions differ only while time passes, or after the end of the story.
//
//   stored      the playhead of the run itself: links, exports and saved runs
//   stage       also follows the live copy, through every loop of heartbeats
//   view        follows the live copy only as far as it has news: the headline and the views
//   throttled   that of the views, a few times a second: lists and tables
import { instant } from '../../engine/kernel/ids';
import { oncePer } from '../../engine/kernel/once-per';
import type { AnyWorld } from '../../engine/runs/any-trace';
import { currentTrace, worldAtPlayhead } from '../../engine/runs/selectors';
import { stepAt } from '../../engine/runs/timeline';
import type { Interval } from '../../engine/story/pacing';
import type { Life, Player, PlayerState, Position, ThrottledPosition } from './contract';
import { playedRun } from './story/played-run';

/** A position as a run stores it, in whole microseconds. */
export const storedPosition = ({ branches, branch, step, playhead }: Position): Position => ({
  branches,
  branch,
  step,
  playhead: instant(Math.floor(playhead)),
});

/** While many rounds of heartbeats rush by, the step stands still, or the cards would flicker. */
export const stagePosition = oncePer((state: PlayerState): Position => {
  const rush = currentRush(state);
  const position = state.life ?? state;
  return rush === null ? position : { ...position, step: stepAt(currentTrace(position), rush.from) };
});

/** Every server and client on the stage, with its memory and its disk. */
export const stageWorld = (state: PlayerState): AnyWorld => worldAtPlayhead(stagePosition(state));

/** The player as the views see it. They do not follow a loop of heartbeats, because their time would jump back. */
export function atViewPosition<State extends PlayerState>(state: State): State {
  const { life } = state;
  const news = newsOf(life);
  if (life === null || news === null) return state;
  const rush = currentRush(state);
  const step = rush === null ? news.step : stepAt(life.stretch.trace, rush.from);
  const moved = (viewStates.get(state) as State | undefined) ?? { ...state, ...news, step };
  viewStates.set(state, moved);
  return moved;
}

/** Every view asks in each frame. */
const viewStates = new WeakMap<PlayerState, PlayerState>();

/** The player as lists and tables see it. It differs only while the run plays. */
export const atThrottledPosition = oncePer((state: Player): Player => {
  if (state.throttled === null) return state;
  const { ageMs: _, ...position } = state.throttled;
  return { ...state, ...position };
});

export const throttleMs = 125;

/** The throttled position after one more frame. It changes at most once every `throttleMs`. */
export function throttle(before: ThrottledPosition | null, now: Position, elapsedMs: number): ThrottledPosition {
  const { branches, branch, playhead, step } = now;
  const ageMs = (before?.ageMs ?? throttleMs) + elapsedMs;
  if (before !== null && (ageMs < throttleMs || isSameStep(before, now))) return { ...before, ageMs };
  return { branches, branch, playhead, step, ageMs: 0 };
}

const isSameStep = (a: Position, b: Position): boolean =>
  a.step === b.step && a.branch === b.branch && a.branches === b.branches;

/** The position up to which the live copy does more than repeat heartbeats. Null if it has done nothing else. */
export function newsOf(life: Life | null): Position | null {
  if (life === null) return null;
  return life.stretch.again === null ? storedPosition(life) : life.before;
}

/** The time that rushes by in this frame. Null in a pause, which shows the exact moment. */
export function currentRush(state: PlayerState): Interval | null {
  const { isPlaying, running, playhead, life } = state;
  if (life !== null) {
    const { rush } = life.stretch;
    return rush !== null && !life.isPaused && life.playhead >= rush.from ? rush : null;
  }
  if (!isPlaying || running !== null) return null;
  return playedRun(state).reading.rushes.find(({ from, to }) => from <= playhead && playhead < to) ?? null;
}
