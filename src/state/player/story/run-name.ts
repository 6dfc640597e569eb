import { ownCommandsAfter } from '../../../engine/runs/command-text';
import { currentTrace } from '../../../engine/runs/selectors';
import { sharedSteps } from '../branches/branches';
import type { PlayerState } from '../contract';

type Named = Pick<PlayerState, 'title' | 'scriptEnd' | 'branches' | 'branch' | 'entry'>;

/** More would not fit into a list. */
const mostActs = 2;

/** The title of a run with the newest acts of the user, so that runs of the same scenario have different names. */
export function runName(state: Named): string {
  const acts = ownCommandsAfter(currentTrace(state), sharedSteps(state), state.entry, mostActs).map(({ text }) => text);
  return acts.length === 0 ? state.title : `${state.title}: ${acts.join(', ')}`;
}
