import { assign } from 'xstate';
import { recorder } from '../../../engine/kernel/chart-moves';
import { joined } from '../../../engine/kernel/exact-lists';
import type { ProcessContext } from './context';
import { recordAction } from './record-moves';

// A model is written as plain functions, which explanations call too. These adapters pass them to XState's `setup` and `provide`.

/** What an action or a guard reads of the arguments that XState gives it. */
interface Arguments<Data> {
  readonly context: ProcessContext<Data>;
  readonly event: object;
}
export type Action<Data> = (args: Arguments<Data>) => void;
export type Guard<Data> = (args: Arguments<Data>) => boolean;

interface AnyTurn {
  readonly context: unknown;
  readonly effects: readonly unknown[];
}

/** What an action computes, without XState's `assign` around it. */
export type Update = (context: ProcessContext<unknown>, event: object) => ProcessContext<unknown>;
const updates = new WeakMap<object, Update>();

/** Undefined if the action does not come from `asActions`. */
export const updateOf = (action: unknown): Update | undefined => updates.get(action as object);

/** Makes an `assign` of each function. The function changes a new turn, which is a draft of the data with a list for effects. */
export function asActions<T extends AnyTurn, Name extends string>(
  turnOf: (data: never, event: never) => T,
  functions: Readonly<Record<Name, (turn: NoInfer<T>, event: never) => void>>,
): Readonly<Record<Name, Action<T['context']>>> {
  return mapValues(functions, (act, name) => {
    const update: Update = (context, event) => {
      const turn = turnOf(context.data as never, event as never);
      act(turn, event as never);
      const { context: data, effects } = turn;
      if (recorder.moves !== null) recordAction({ name, before: context.data, after: data, effects });
      return {
        data,
        effects: effects.length === 0 ? context.effects : joined(context.effects, effects),
        hasChanged: context.hasChanged || data !== context.data,
      };
    };
    const action = assign(({ context, event }: Arguments<unknown>) => update(context, event));
    updates.set(action, update);
    return action as Action<unknown>;
  });
}

type Predicate = (data: never, event: never) => boolean;

/** Makes a guard of each predicate over the data and the event. */
export const asGuards = <Predicates extends Readonly<Record<string, Predicate>>>(
  predicates: Predicates,
): { readonly [Name in keyof Predicates]: Guard<Parameters<Predicates[Name]>[0]> } =>
  mapValues(predicates, asGuard) as never;

const asGuard =
  (holds: Predicate): Guard<never> =>
  ({ context, event }) =>
    holds(context.data, event as never);

/**
 * A guard for `always` that is asked only if the event has changed something. XState would ask after every event. That makes a
 * difference to a trace if the predicate can call the user's code, or reads what another machine of the process writes.
 */
export const afterChange =
  <Data>(holds: (data: Data) => boolean): Guard<Data> =>
  ({ context }) =>
    context.hasChanged && holds(context.data);

export const mapValues = <Name extends string, From, To>(
  table: Readonly<Record<Name, From>>,
  map: (value: From, name: string) => To,
): Readonly<Record<Name, To>> =>
  Object.fromEntries(Object.entries<From>(table).map(([name, value]) => [name, map(value, name)])) as Record<Name, To>;
