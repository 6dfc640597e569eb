import { foundId } from '../../../engine/findings/found-id';
import { dotId } from '../../../engine/runs/dot-id';
import type { Registry, ScenarioSource } from '../../../engine/runs/registry';
import { resizedId } from '../../../engine/runs/resized-id';
import { isSameRun } from '../../../engine/runs/same-run';
import { ownId } from '../../../engine/runs/start/own-id';
import { isChanged } from '../branches/branches';
import type { PlayerState } from '../contract';

/** Whether messages set the clock, and only key sentences show. */
export const playsQuickly = (state: PlayerState): boolean =>
  hasQuickPace(state) && !state.explainsEveryStep && (!state.explainsScript || hasActed(state));

/** Whether the user can choose between the two paces. In a counterexample, no step is routine. */
export const hasQuickPace = ({ isLive, isTalk, isWorkbench, scenario }: PlayerState): boolean =>
  isLive && !isTalk && !isWorkbench && !scenario.id.startsWith(foundId);

/** The runs of the tabs, of dots and of the user's own clusters are there to play with. Any other scenario has something to explain. */
export function scriptPace(
  { id }: ScenarioSource,
  { tabRuns = [] }: Registry,
): Pick<PlayerState, 'explainsScript' | 'isTabRun'> {
  const isTabRun = tabRuns.includes(id) || id === resizedId;
  return { isTabRun, explainsScript: id !== ownId && id !== dotId && !isTabRun };
}

/** In a run without a script, only Undo knows whether an act is the user's. */
export function hasActed(state: PlayerState): boolean {
  const before = state.undoable.at(-1)?.run.scenario;
  return isChanged(state) || (before !== undefined && isSameRun(before, state.scenario));
}
