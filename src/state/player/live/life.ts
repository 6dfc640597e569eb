import { instant } from '../../../engine/kernel/ids';
import { currentTrace } from '../../../engine/runs/selectors';
import { lastStep, stepAt } from '../../../engine/runs/timeline';
import { instantAt, lengthOf, secondAt } from '../../../engine/story/reading';
import { withTrace } from '../branches/branches';
import type { Life, PlayerState, Position } from '../contract';
import { isBroken } from '../run/advance';
import { livesOn } from '../story/story-end';
import { heartbeatLoop } from './heartbeat-loop';
import { firstStretch, stretchAfter } from './live-stretch';
import { scaleOf } from './stretch-scale';

/** Rising terms never loop. Without a pause, a forgotten tab would fill the memory, and the next link would open slowly. */
export const mostUnattendedSteps = 5_000;

/** Null if the stage must rest. */
export function lifeAfter(state: PlayerState): Life | null {
  const run = currentTrace(state);
  if (livesOn(state)) {
    const stretch = firstStretch(state.entry)(run);
    return stretch && lifeIn({ ...stretch, ...scaleOf(stretch, state, state.step) }, state);
  }
  const loop = heartbeatLoop(run, state.entry);
  return loop && lifeIn({ ...loop, rush: null, quietSince: state.playhead }, state);
}

const lifeIn = (stretch: Life['stretch'], { branches, branch, step, playhead }: Position): Life => ({
  branches: withTrace(branches, branch, stretch.trace),
  branch,
  step,
  playhead,
  stretch,
  storyEnd: step,
  before: null,
  isPaused: false,
  halt: null,
});

/** The same moment, with the clock of the pace that the player has now. */
export function repaced(state: PlayerState): Life | null {
  const { life } = state;
  if (life === null || !('rounds' in life.stretch)) return life;
  return { ...life, stretch: { ...life.stretch, ...scaleOf(life.stretch, state, life.storyEnd) } };
}

/** One frame. It changes only `life`, unless a property breaks: then the copy becomes the run, and stops there. */
export function lived(state: PlayerState, life: Life, wallMs: number): Partial<PlayerState> {
  const { stretch } = life;
  const end = lengthOf(stretch);
  let second = secondAt(stretch, life.playhead) + wallMs / 1000;
  if (second >= end) {
    if (stretch.again === null) return afterStretch(state, life);
    const again = secondAt(stretch, stretch.again);
    second = again + ((second - end) % (end - again));
  }
  const playhead = instant(instantAt(stretch, second));
  return { life: { ...life, playhead, step: stepAt(stretch.trace, playhead) } };
}

function afterStretch(state: PlayerState, life: Life): Partial<PlayerState> {
  const { trace, quietSince } = life.stretch;
  const end = { branches: life.branches, branch: life.branch, step: lastStep(trace), playhead: trace.head.world.now };
  if (isBroken(trace, end.step)) return end;
  const next = stretchAfter(trace, quietSince, state.entry);
  if (next === null || (next.again === null && end.step - state.step >= mostUnattendedSteps))
    return { life: { ...life, ...end, isPaused: true, halt: next === null ? 'idle' : 'long' } };
  const { storyEnd } = life;
  return { life: { ...lifeIn({ ...next, ...scaleOf(next, state, storyEnd) }, end), storyEnd, before: end } };
}
