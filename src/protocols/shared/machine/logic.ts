import { type AnyActorLogic, type AnyStateMachine, fromTransition } from 'xstate';
import { recorder } from '../../../engine/kernel/chart-moves';
import { recordStart, recordTransitions } from './record-moves';
import { pathOfValue } from './state-nodes';

/**
 * XState's pure functions first start their logic without input, and drop the result (statelyai/xstate#4774). Our machines need
 * their input, so each event would cost a caught error. This logic skips that start, and otherwise calls the machine.
 */
export function logicOf(machine: AnyStateMachine): AnyActorLogic {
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
