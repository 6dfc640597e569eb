import { toArray } from '../kernel/vector';
import { sharedSteps } from './branches';
import { commandsAfter } from './command-text';
import type { PlayerState } from './contract';
import { currentTrace } from './selectors';

type Named = Pick<PlayerState, 'title' | 'scriptEnd' | 'branches' | 'branch' | 'entry'>;

/** More would not fit into a list. */
const mostActs = 2;

/** The title of a run with the newest acts of the user, so that runs of the same scenario have different names. */
export function runName(state: Named): string {
  const trace = currentTrace(state);
  // After an act, the page can add a write to test the new leader. The user would not recognize that one.
  const added = toArray(trace.interventions).filter(({ act }) => act.type === 'request' && act.isAdded === true);
  const acts = commandsAfter(trace, sharedSteps(state), state.entry, mostActs + added.length)
    .filter(({ step }) => !added.some((write) => write.step === step))
    .slice(-mostActs)
    .map(({ text }) => text);
  return acts.length === 0 ? state.title : `${state.title}: ${acts.join(', ')}`;
}
