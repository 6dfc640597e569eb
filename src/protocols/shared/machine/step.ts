import {
  type AnyActorLogic,
  type AnyMachineSnapshot,
  type AnyStateMachine,
  type EventObject,
  fromTransition,
  initialTransition,
  type StateValue,
  transition,
} from 'xstate';
import { assert } from '../../../engine/kernel/assert';
import { recorder } from '../../../engine/kernel/chart-moves';
import { oncePer } from '../../../engine/kernel/once-per';
import type { BootInput, Effect, Protocol, ProtocolTypes } from '../../../engine/kernel/protocol';
import { noEffects, type ProcessContext } from './context';
import { chartEvent } from './events';
import { machineProblems } from './machine-problems';
import { recordStart, recordTransitions } from './record-moves';
import { pathOfValue } from './state-nodes';

/** What a world stores of XState's snapshot: the state, and the data of the process. Both are plain values. */
export interface Place<Data> {
  readonly value: unknown;
  readonly context: Data;
}

type Result<P extends ProtocolTypes, S> = readonly [place: S, effects: readonly Effect<P>[]];

/** How a process behaves that has a single machine. */
export const behaviourOf = <P extends ProtocolTypes & { state: Place<unknown> }>(
  machine: AnyStateMachine,
): Pick<Protocol<P>, 'boot' | 'step'> => ({
  boot: (input) => start(machine, input),
  step: (state, event) => step(machine, state, chartEvent(event)),
});

/** Starts a process with XState's `initialTransition()`. Throws if its machine needs something that the simulator lacks. */
export function start<P extends ProtocolTypes, S = P['state']>(
  machine: AnyStateMachine,
  input: BootInput<P>,
): Result<P, S> {
  const [snapshot] = initialTransition(prepared(machine).logic, input);
  if (snapshot.status === 'error') throw snapshot.error;
  return resultOf(snapshot);
}

/** Handles one event with XState's `transition()`. The same place object comes back only if no transition takes the event. */
export function step<P extends ProtocolTypes, S extends Place<unknown>>(
  machine: AnyStateMachine,
  place: S,
  event: EventObject,
): Result<P, S> {
  const { logic, snapshotIn } = prepared(machine);
  const context = { data: place.context, effects: noEffects, hasChanged: false } satisfies ProcessContext<unknown>;
  const before = { ...snapshotIn(place.value), context };
  // The result of `transition()` would not say whether the event was ignored, which a trace records.
  const [chosen] = machine.getTransitionData(before, event);
  if (chosen === undefined) return [place, noEffects];
  const entering = chosen.target === undefined ? before : { ...before, context: { ...context, hasChanged: true } };
  const [after] = transition(logic, entering, event);
  return resultOf(after);
}

/** Places in the same state share one value, which keeps a trace small. */
const resultOf = <P extends ProtocolTypes, S>({ machine, value, context }: AnyMachineSnapshot): Result<P, S> => [
  { value: prepared(machine).snapshotIn(value).value, context: context.data } as S,
  context.effects,
];

interface Prepared {
  readonly logic: AnyActorLogic;
  /** A snapshot in this state, without a context. */
  snapshotIn(value: unknown): AnyMachineSnapshot;
}

const prepared = oncePer((machine: AnyStateMachine): Prepared => {
  const problems = machineProblems(machine);
  assert(problems.length === 0, `the simulator can run the machine (${problems.join('; ')})`);
  const snapshots = new Map<string, AnyMachineSnapshot>();
  return {
    logic: logicOf(machine),
    snapshotIn(value) {
      const path = pathOfValue(value);
      const known = snapshots.get(path);
      if (known !== undefined) return known;
      const snapshot = machine.resolveState({ value: value as StateValue, context: {} });
      snapshots.set(path, snapshot);
      return snapshot;
    },
  };
});

/**
 * XState's pure functions first start their logic without input, and drop the result (statelyai/xstate#4774). Our machines need
 * their input, so each event would cost a caught error. This logic skips that start, and otherwise calls the machine.
 */
function logicOf(machine: AnyStateMachine): AnyActorLogic {
  const empty = fromTransition(() => null, null);
  return {
    ...empty,
    getInitialSnapshot(scope, input) {
      if (input === undefined) return empty.getInitialSnapshot(scope, input);
      if (recorder.moves !== null) recordStart(machine, scope);
      return machine.getInitialSnapshot(scope, input);
    },
    transition(snapshot, event, scope) {
      if (recorder.moves !== null) recordTransitions(machine, scope, pathOfValue(snapshot.value));
      return machine.transition(snapshot, event, scope);
    },
  };
}
