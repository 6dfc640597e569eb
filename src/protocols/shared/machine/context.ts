import type { BootInput, Effect, ProtocolTypes } from '../../../engine/kernel/protocol';
import type { ChartEvent } from './events';

/** The context of every machine. It has few fields, because XState copies it for each action. */
export interface ProcessContext<Data, E = unknown> {
  /** What the process has in memory. */
  readonly data: Data;
  /** What it wants sent, written or timed. The simulator empties this list before each event. In an actor, it grows. */
  readonly effects: readonly E[];
  /** Whether the data or the state has changed. The simulator resets this before each event too. */
  readonly hasChanged: boolean;
}

/** The `types` of a machine's setup. */
export interface MachineTypes<P extends ProtocolTypes, Data, Event = ChartEvent<P>, Input = BootInput<P>> {
  readonly context: ProcessContext<Data, Effect<P>>;
  readonly events: Event;
  readonly input: Input;
}

export const noEffects: readonly never[] = [];

export const initialContext = <Data>(data: Data): ProcessContext<Data, never> => ({
  data,
  effects: noEffects,
  hasChanged: true,
});
