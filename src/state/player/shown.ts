import { isByHand } from '../../engine/kernel/by-hand';
import type { ProcessId } from '../../engine/kernel/ids';
import { oncePer } from '../../engine/kernel/once-per';
import { isRunning, processOf } from '../../engine/kernel/world';
import type { AnyWorld } from '../../engine/runs/any-trace';
import { currentTrace, worldAtPlayhead, worldOf } from '../../engine/runs/selectors';
import { stepAt, stepBefore } from '../../engine/runs/timeline';
import type { Interval } from '../../engine/story/pacing';
import type { PlayerState } from './contract';
import type { Shown } from './live/life';
import { toldRun } from './story/told-run';
import { rushIn } from './watched';

/**
 * The moment that the stage and the views draw. After the story, it lies in the copy of the run. While many rounds rush by,
 * the step stands still, or they would flicker.
 */
export const shown = oncePer((state: PlayerState): Shown => {
  const rush = rushAt(state);
  const moment = state.life ?? state;
  return rush === undefined ? moment : { ...moment, step: stepAt(currentTrace(moment), rush.from) };
});

export const shownWorld = (state: PlayerState): AnyWorld => worldAtPlayhead(shown(state));

/** Whether time passes on the stage. */
export const isMoving = ({ isPlaying, life }: PlayerState): boolean => isPlaying || life?.isPaused === false;

/** Whether time passes, and `play` would go on from here after a pause. */
export const isResumable = (state: PlayerState): boolean => (state.isLive ? isMoving(state) : state.isPlaying);

/** The microseconds that a timer has left in this frame. Zero if it does not run. In a rush, it glides over its restarts. */
export function timeLeft(state: PlayerState, id: ProcessId, timer: string): number {
  const leftIn = (world: AnyWorld, now: number): number => {
    const process = processOf(world, id);
    const due = isRunning(process) ? process.timers[timer]?.due : undefined;
    return due === undefined ? 0 : Math.max(0, due - (isByHand(world) ? world.now : now));
  };
  const rush = rushAt(state);
  if (rush === undefined) return leftIn(shownWorld(state), shown(state).playhead);
  const trace = currentTrace(shown(state));
  const first = leftIn(shownWorld(state), rush.from);
  const last = leftIn(worldOf(trace, stepBefore(trace, rush.to)), rush.to);
  return first + ((last - first) * (shown(state).playhead - rush.from)) / (rush.to - rush.from);
}

function rushAt(state: PlayerState): Interval | undefined {
  const { isPlaying, running, playhead, life } = state;
  if (life !== null) return rushIn(life) ?? undefined;
  if (!isPlaying || running !== null) return undefined;
  return toldRun(state).reading.rushes.find(({ from, to }) => from <= playhead && playhead < to);
}
