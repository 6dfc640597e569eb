import {
  type AnyStateMachine,
  createMachine,
  type EventObject,
  enqueueActions,
  initialTransition,
  transition,
} from 'xstate';
import { assert } from '../../../engine/kernel/assert';
import type { Chart, Place, Transition, Wrapped } from '../machine';

/** Starts and steps a chart with XState's public functions: what the tests compare `start` and `step` with. */
export function publicMachine<C, E>({ machine, actions, first }: Chart<C, E>) {
  const asAction = (act: Chart<C, E>['actions'][string]) =>
    enqueueActions(({ context, event, enqueue }: { context: unknown; event: EventObject; enqueue: Enqueue }) => {
      const { knows } = context as Wrapped<C>;
      const [next, effects] = act(knows, event);
      if (next !== knows) enqueue.assign({ knows: next });
      if (effects.length > 0) enqueue({ type: 'effects', params: effects });
    });
  const whole = createMachine(
    { ...machine.config, context: ({ input }: { input: unknown }) => ({ knows: first(input) }) } as never,
    {
      guards: machine.implementations.guards,
      actions: Object.fromEntries(Object.entries(actions).map(([name, act]) => [name, asAction(act as never)])),
    } as never,
  ) as unknown as AnyStateMachine;
  return {
    start(input: unknown): Transition<C, E> {
      const [snapshot, asked] = initialTransition(whole, input as never);
      const { status, error } = snapshot as Snapshot;
      // An error in the first transition does not throw: it hides in the status.
      assert(status !== 'error', `the machine starts: ${String(error)}`);
      return [placeOf<C>(snapshot as Snapshot), effectsOf<E>(asked as readonly Action[])];
    },
    step(place: Place<C>, event: EventObject): Transition<C, E> {
      const before = whole.resolveState({ value: place.value as never, context: { knows: place.context } });
      const [after, asked] = transition(whole, before, event);
      return [after === before ? place : placeOf<C>(after as Snapshot), effectsOf<E>(asked as readonly Action[])];
    },
  };
}

type Enqueue = ((action: Action) => void) & { readonly assign: (change: object) => void };
type Snapshot = ReturnType<AnyStateMachine['resolveState']>;

const placeOf = <C>(snapshot: Snapshot): Place<C> => ({
  value: snapshot.value,
  context: (snapshot.context as Wrapped<C>).knows,
});

interface Action {
  readonly type: string;
  readonly params?: unknown;
}
const effectsOf = <E>(actions: readonly Action[]): readonly E[] =>
  actions.flatMap(({ type, params }) => (type === 'effects' ? (params as readonly E[]) : []));
