import { createStore } from 'zustand/vanilla';
import type { StepIndex } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Trace } from '../kernel/trace';
import type { AnyTrace, PlayerState, Registry } from './contract';
import { madeRunOf } from './made-run';
import { lockStep } from './pair';
import type { PlayerStore } from './player';
import { instantOf } from './timeline';

interface Shown<P extends ProtocolTypes> {
  readonly trace: Trace<P>;
  readonly step: StepIndex;
}

/** The last run that was shown alone, and the dialog that opened it. */
export const origin = createStore<Partial<Pick<PlayerState, 'scenario' | 'dialog'>>>()(() => ({}));

/** Closes the dialog and shows only this run, at this step. A comparison ends. */
export function showAlone<P extends ProtocolTypes>(
  player: PlayerStore,
  { entries }: Pick<Registry, 'entries'>,
  { trace, step }: Shown<P>,
  title: string,
): void {
  const entry = entries.find(({ protocol }) => protocol.id === trace.protocol.id);
  if (entry === undefined) return;
  lockStep.getState().pair?.end();
  const { show, openDialog } = player.getState();
  // The player knows no protocol.
  const run = trace as unknown as AnyTrace;
  show({ ...madeRunOf(run, entry, title), step, playhead: instantOf(run, step) }, {});
  const { scenario, dialog } = player.getState();
  origin.setState({ scenario, dialog });
  // Only now, or the history of the browser would forget the dialog that opened the run.
  openDialog(null);
}
