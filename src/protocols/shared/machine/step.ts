import type { AnyEventObject, AnyStateMachine, EventObject } from 'xstate';
import { recorder } from '../../../engine/kernel/chart-moves';
import type { BootInput, Effect, Protocol, ProtocolTypes } from '../../../engine/kernel/protocol';
import { noEffects, type ProcessContext } from './context';
import { chartEvent } from './events';
import type { Route } from './routes';
import { type Runner, runnerOf } from './runner';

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

/** Starts a process, and asks XState in the same cases as `step`. Throws if its machine needs something that the simulator lacks. */
export function start<P extends ProtocolTypes, S = P['state']>(
  machine: AnyStateMachine,
  input: BootInput<P>,
): Result<P, S> {
  const runner = runnerOf(machine);
  const route = recorder.moves === null ? runner.routeOfStart() : null;
  const known = route && follow<P, S>(route, machine.config.context({ input }), { type: 'xstate.init', input }, null);
  if (known !== null) return known;
  const { value, context } = runner.start(input);
  return resultOf(value, context);
}

/**
 * Handles one event. If XState has decided this case before, it repeats those actions, and otherwise it asks XState.
 * The same place object comes back only if no transition takes the event.
 */
export function step<P extends ProtocolTypes, S extends Place<unknown>>(
  machine: AnyStateMachine,
  place: S,
  event: EventObject,
): Result<P, S> {
  const runner = runnerOf(machine);
  // A view that shows the moves of a step needs XState's own report of them.
  const route = recorder.moves === null ? runner.routeOf(place.value, event.type) : null;
  // Actions and guards are pure, so XState can begin the event again.
  return follow<P, S>(route, contextOf(place), event, place) ?? askXState(runner, place, event);
}

/** Runs the actions and guards of a route. Null if a guard gives a new answer. An ignored event leaves the process at `place`. */
function follow<P extends ProtocolTypes, S>(
  first: Route | null,
  before: ProcessContext<unknown>,
  event: AnyEventObject,
  place: S | null,
): Result<P, S> | null {
  let context = before;
  for (let route = first; route !== null; route = route.guard({ context, event }) ? route.ifTrue : route.ifFalse) {
    for (const update of route.updates) context = update(context, event);
    if (route.guard === null)
      return route.value === null ? place && [place, noEffects] : resultOf(route.value, context);
  }
  return null;
}

function askXState<P extends ProtocolTypes, S extends Place<unknown>>(
  runner: Runner,
  place: S,
  event: EventObject,
): Result<P, S> {
  const after = runner.transition({ value: place.value, context: contextOf(place) }, event);
  return after === null ? [place, noEffects] : resultOf(after.value, after.context);
}

const contextOf = ({ context }: Place<unknown>): ProcessContext<unknown> => ({
  data: context,
  effects: noEffects,
  hasChanged: false,
});

const resultOf = <P extends ProtocolTypes, S>(value: unknown, context: ProcessContext<unknown>): Result<P, S> => [
  { value, context: context.data } as S,
  context.effects as readonly Effect<P>[],
];
