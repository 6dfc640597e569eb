import type { Effect, ProcessEvent, Protocol, Reaction } from '../../../engine/kernel/protocol';
import { type Chart, chartEvent, start, step } from '../../shared/machine';
import type { Paxos, PaxosEvent, PaxosSnapshot, Role } from './state';
import { noteSaved, type PaxosEffect, type Turn } from './turn';

type Charts<P extends Paxos> = Readonly<Record<Role, Chart<P['state']['context'], Effect<P>>>>;

/** How a process behaves that has a chart for each role. Only proposers do something when they start. */
export const behaviourOfRoles = <P extends Paxos>(charts: Charts<P>): Pick<Protocol<P>, 'boot' | 'step'> => ({
  boot: (input) =>
    startCharts(charts, input.kind === 'server' ? ['proposer', 'acceptor', 'learner'] : [input.kind], input),
  step: (state, event) => stepOf(charts, state, named(event)) as Reaction<P>,
});

/** Once a value is chosen, almost every event is a request. `chartEvent` spreads those, which takes several times as long. */
const named = (event: ProcessEvent<Paxos>): PaxosEvent =>
  event.kind === 'request'
    ? { type: 'request', kind: 'request', id: event.id, request: event.request, at: event.at }
    : chartEvent<Paxos>(event);

/** A process with several roles: the state of each chart, and what the charts share. */
interface Placed<R extends string, K> {
  readonly places: Readonly<Partial<Record<R, string>>>;
  readonly context: K;
}
type ChartsOf<R extends string, K, E> = Readonly<Record<R, Chart<K, E>>>;

export function startCharts<R extends string, K, E>(
  charts: ChartsOf<R, K, E>,
  roles: readonly R[],
  input: unknown,
): readonly [Placed<R, K>, readonly E[]] {
  const started = roles.map((role) => [role, ...start(charts[role], input)] as const);
  const places = Object.fromEntries(started.map(([role, { value }]) => [role, String(value)]));
  return [
    // The charts share one context. Only a proposer changes it when it starts, and its chart is the first.
    { places: places as Placed<R, K>['places'], context: started[0]?.[1].context as K },
    started.flatMap(([, , effects]) => effects),
  ];
}

/** The charts of a process share its memory and its disk. Each event goes to every chart that handles it. */
export function stepCharts<R extends string, K, E>(
  charts: ChartsOf<R, K, E>,
  state: Placed<R, K>,
  event: Parameters<typeof step>[2],
): readonly [Placed<R, K>, readonly E[]] {
  let { places, context } = state;
  const effects: E[] = [];
  for (const role of Object.keys(places) as R[]) {
    const place = { value: places[role], context };
    const [next, asked] = step(charts[role], place, event);
    if (next.value !== place.value) places = { ...places, [role]: String(next.value) };
    context = next.context;
    effects.push(...asked);
  }
  return [context === state.context && places === state.places ? state : { places, context }, effects];
}

function stepOf<P extends Paxos>(charts: Charts<P>, state: PaxosSnapshot, event: PaxosEvent): Reaction<Paxos> {
  const answer = answerNow(state, event);
  if (answer !== null) return [state, [answer]];
  const turn: Turn = { context: state.context, effects: [] };
  // Before the charts, because `hearOwn` of Fast Paxos reads what is on disk now.
  if (event.kind === 'synced') noteSaved(turn, event);
  const saved = turn.context === state.context ? state : { ...state, context: turn.context };
  const [next, effects] = stepCharts(charts, saved, event);
  return [next, [...turn.effects, ...effects]];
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
