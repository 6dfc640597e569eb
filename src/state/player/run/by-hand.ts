import type { Act } from '../../../engine/kernel/act';
import { isByHand, waitingMessages } from '../../../engine/kernel/by-hand';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { last, slice, toArray } from '../../../engine/kernel/vector';
import { processOf } from '../../../engine/kernel/world';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import type { Player, PlayerState } from '../contract';

export const isByHandNow = (state: PlayerState): boolean => isByHand(worldAtPlayhead(state));

/** Whether the user must choose. Earlier in a run by hand, the choices are made, and the page plays them. */
export const isUsersTurn = (state: PlayerState): boolean =>
  isByHandNow(state) && state.step >= Number(last(currentTrace(state).interventions)?.step);

/** The queues of more processes are too narrow to read, and each step has to move all that waits. */
const most = 15;

export function toggleByHand(state: Player): void {
  const isOn = !isByHandNow(state);
  if (isOn && currentTrace(state).setup.processes.length > most)
    return state.tell({ kind: 'error', id: 'refused.tooManyByHand', values: { most } });
  state.act([{ type: 'byHand', isOn }, ...(isOn ? missingStarts(state) : [])]);
}

/** A scenario can start its processes with acts. A user who takes over at the very start would lose those, and have nothing to drive. */
function missingStarts(state: PlayerState): readonly Act<ProtocolTypes>[] {
  const [{ setup, steps, interventions }, world] = [currentTrace(state), worldAtPlayhead(state)];
  const hasBegun = [...slice(steps, 0, state.step + 1)].some(({ occurrence }) => occurrence.type === 'event');
  if (setup.start === 'all' || hasBegun) return [];
  const started = toArray(interventions).flatMap(({ act }) => (act.type === 'start' ? act : []));
  return setup.processes
    .filter(
      ({ id }) =>
        processOf(world, id)?.incarnation === 0 &&
        (started.length === 0 || started.some(({ process }) => process === id)),
    )
    .map(({ id }) => started.find(({ process }) => process === id) ?? { type: 'start', process: id });
}

/** Delivers the message that has waited longest, and returns whether there was one. */
export function deliverOldest(state: Player): boolean {
  const [oldest] = isUsersTurn(state) ? waitingMessages(worldAtPlayhead(state)) : [];
  return oldest !== undefined && state.act({ type: 'deliverNow', message: oldest.id });
}
