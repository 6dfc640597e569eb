import {
  type AnyMachineSnapshot,
  type AnyStateMachine,
  type EventObject,
  initialTransition,
  type StateValue,
  transition,
} from 'xstate';
import { assert } from '../../../engine/kernel/assert';
import { recorder } from '../../../engine/kernel/chart-moves';
import { oncePer } from '../../../engine/kernel/once-per';
import type { ProcessContext } from './context';
import type { Update } from './implementations';
import { logicOf } from './logic';
import { machineProblems } from './machine-problems';
import { type Call, type Route, withRoute } from './routes';
import { pathOfValue } from './state-nodes';
import { watchedMachine } from './watched-machine';

/** The part of XState's snapshot that matters here. */
export interface Snapshot {
  readonly value: unknown;
  readonly context: ProcessContext<unknown>;
}

/** Runs a machine with XState's pure functions, and remembers the routes that they take. */
export interface Runner {
  start(input: unknown): Snapshot;
  /** What `start` has done so far. */
  routeOfStart(): Route | null;
  /** Null if no transition takes the event. */
  transition(before: Snapshot, event: EventObject): Snapshot | null;
  /** What `transition` has done so far with such an event in this state. */
  routeOf(value: unknown, type: string): Route | null;
}

/** One state of a machine. */
interface KnownState {
  /** It has no context. All places in this state share its value, which keeps a trace small. */
  readonly snapshot: AnyMachineSnapshot;
  /** By the type of the event. */
  readonly routes: Map<string, Route>;
}

/** The timer of each session has a name of its own. So a state forgets its routes when it has seen this many types. */
const mostEventTypes = 4096;

const noteChange: Update = ({ data, effects }) => ({ data, effects, hasChanged: true });

export const runnerOf = oncePer((original: AnyStateMachine): Runner => {
  const problems = machineProblems(original);
  assert(problems.length === 0, `the simulator can run the machine (${problems.join('; ')})`);
  const calls: Call[] = [];
  const machine = watchedMachine(original, (call) => calls.push(call));
  const logic = logicOf(machine);
  const stateOf = statesOf(machine);
  let starts: Route | null = null;
  const shared = ({ value, context }: AnyMachineSnapshot): Snapshot => ({
    value: stateOf(value).snapshot.value,
    context,
  });

  /** Afterwards, `calls` has the route. */
  function watchedTransition({ value, context }: Snapshot, event: EventObject): Snapshot | null {
    calls.length = 0;
    const before = { ...stateOf(value).snapshot, context };
    // The result of `transition()` would not say whether the event was ignored, which a trace records.
    const [chosen] = machine.getTransitionData(before, event);
    if (chosen === undefined) return null;
    // `transition()` asks the same guards again.
    const asked = calls.splice(0).length;
    const changesState = chosen.target !== undefined;
    const [after] = transition(
      logic,
      changesState ? { ...before, context: noteChange(context, event) } : before,
      event,
    );
    if (changesState) calls.splice(asked, 0, noteChange);
    return shared(after);
  }

  return {
    start(input) {
      calls.length = 0;
      const [snapshot] = initialTransition(logic, input);
      if (snapshot.status === 'error') throw snapshot.error;
      const first = shared(snapshot);
      if (recorder.moves === null) starts = withRoute(starts, calls, first.value);
      return first;
    },
    routeOfStart: () => starts,
    transition(before, event) {
      const after = watchedTransition(before, event);
      // A view repeats a step whose route is usually known.
      if (recorder.moves !== null) return after;
      const { routes } = stateOf(before.value);
      if (routes.size >= mostEventTypes) routes.clear();
      routes.set(event.type, withRoute(routes.get(event.type) ?? null, calls, after?.value ?? null));
      return after;
    },
    routeOf: (value, type) => stateOf(value).routes.get(type) ?? null,
  };
});

function statesOf(machine: AnyStateMachine): (value: unknown) => KnownState {
  /** By the path of each state, and by its shared value, which almost every place has. */
  const states = new Map<unknown, KnownState>();
  return (value) => {
    const known = states.get(value) ?? states.get(pathOfValue(value));
    if (known !== undefined) return known;
    const snapshot = machine.resolveState({ value: value as StateValue, context: {} });
    const state: KnownState = { snapshot, routes: new Map() };
    states.set(pathOfValue(value), state).set(snapshot.value, state);
    return state;
  };
}
