import { isChanged } from '../branches/branches';
import type { PlayerState } from '../contract';
import { headingIn } from './heading';

/** The summary of the scenario. It is empty in a run that the user has changed. */
export const summaryOf = (state: PlayerState): string =>
  isChanged(state) ? '' : headingIn(state.scenario, state.language).summary;
