import type { ProcessId } from '../../../engine/kernel/ids';
import { last } from '../../../engine/kernel/vector';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import type { PlayerState } from '../contract';
import { nextServer } from './buttons';

/** The server that the client's label and wire name. While the last request of a script is open, it is the server of that one. */
export function wiredServer(state: PlayerState): ProcessId | null {
  const asked = last(worldAtPlayhead(state).requests);
  const isScripted = state.step < state.scriptEnd && asked?.step === last(currentTrace(state).interventions)?.step;
  return asked?.outcome === null && isScripted ? asked.target : nextServer(state);
}
