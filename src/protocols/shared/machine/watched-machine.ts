import { type AnyStateMachine, assign } from 'xstate';
import { assert } from '../../../engine/kernel/assert';
import { type Guard, mapValues, updateOf } from './implementations';
import type { Call } from './routes';

/** The same machine, whose actions and guards also report each call to `note`. */
export function watchedMachine(machine: AnyStateMachine, note: (call: Call) => void): AnyStateMachine {
  const guards = mapValues(machine.implementations.guards as Record<string, Guard<unknown>>, (guard) => {
    const watched: Guard<unknown> = (args) => {
      const answer = Boolean(guard(args));
      note({ guard, answer });
      return answer;
    };
    return watched;
  });
  const actions = mapValues(machine.implementations.actions, (action) =>
    assign(({ context, event }) => {
      const update = updateOf(action);
      assert(update !== undefined, 'every action of a chart comes from `asActions`');
      note(update);
      return update(context as never, event);
    }),
  );
  return machine.provide({ guards, actions });
}
