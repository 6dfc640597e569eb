import type { AnyStateMachine, EventObject } from 'xstate';
import type { BootInput, Effect, ProcessEvent, Protocol, ProtocolTypes } from '../../../engine/kernel/protocol';
import { chartEvent } from '../../shared/machine/events';
import { type Place, start, step } from '../../shared/machine/step';
import type { Paxos, PaxosEvent, PaxosSnapshot, Role } from './state';
import type { PaxosEffect } from './turn';

type Machines<R extends string> = Readonly<Record<R, AnyStateMachine>>;

/** How a process behaves that has a machine for each role. Only proposers do something when they start. */
export const behaviourOfRoles = <P extends Paxos>(machines: Machines<Role>): Pick<Protocol<P>, 'boot' | 'step'> => ({
  boot: (input) =>
    startRoles(machines, input.kind === 'server' ? ['proposer', 'acceptor', 'learner'] : [input.kind], input),
  step(state, received) {
    const event = named(received);
    const answer = answerNow(state, event);
    return answer === null ? stepRoles(machines, state, event) : [state, [answer]];
  },
});

/** Once a value is chosen, almost every event is a request. `chartEvent` spreads those, which takes several times as long. */
const named = (event: ProcessEvent<Paxos>): PaxosEvent =>
  event.kind === 'request'
    ? { type: 'request', kind: 'request', id: event.id, request: event.request, at: event.at }
    : chartEvent<Paxos>(event);

/** A process with several roles: the state of each machine, and what the machines share. */
interface Placed<R extends string, K> {
  readonly places: Readonly<Partial<Record<R, string>>>;
  readonly context: K;
}

export function startRoles<P extends ProtocolTypes, R extends string, K>(
  machines: Machines<R>,
  roles: readonly R[],
  input: BootInput<P>,
): readonly [Placed<R, K>, readonly Effect<P>[]] {
  const started = roles.map((role) => [role, ...start<P, Place<K>>(machines[role], input)] as const);
  const places = Object.fromEntries(started.map(([role, { value }]) => [role, String(value)]));
  return [
    // The machines share one context. Only a proposer changes it when it starts, and its machine is the first.
    { places: places as Placed<R, K>['places'], context: started[0]?.[1].context as K },
    started.flatMap(([, , effects]) => effects),
  ];
}

/** The machines of a process share its memory and its disk. Each event goes to every machine that handles it. */
export function stepRoles<P extends ProtocolTypes, R extends string, K>(
  machines: Machines<R>,
  state: Placed<R, K>,
  event: EventObject,
): readonly [Placed<R, K>, readonly Effect<P>[]] {
  let { places, context } = state;
  const effects: Effect<P>[] = [];
  // A finished write is noted only once. Every process with several roles is an acceptor.
  const roles = event.type === 'synced' && 'acceptor' in places ? ['acceptor'] : Object.keys(places);
  for (const role of roles as R[]) {
    const place = { value: places[role], context };
    const [next, asked] = step<P, Place<K>>(machines[role], place, event);
    if (next.value !== place.value) places = { ...places, [role]: String(next.value) };
    context = next.context;
    effects.push(...asked);
  }
  return [context === state.context && places === state.places ? state : { places, context }, effects];
}

/** A learner answers what it has learned. Other requests go to proposers. */
function answerNow({ places, context }: PaxosSnapshot, event: PaxosEvent): PaxosEffect | null {
  if (event.kind !== 'request') return null;
  const { id, request } = event;
  if (request.type === 'read') {
    const error = places.learner === undefined ? 'NOTALEARNER' : null;
    return { type: 'reply', request: id, result: { error, value: error === null ? context.learned : null } };
  }
  return places.proposer === undefined
    ? { type: 'reply', request: id, result: { error: 'NOTAPROPOSER', value: null } }
    : null;
}
