import { type AnyStateMachine, type AnyStateNode, createMachine, type EventObject } from 'xstate';
import { assert } from '../../engine/kernel/assert';
import { type ActionRun, recorder } from '../../engine/kernel/chart-moves';
import { joined } from '../../engine/kernel/exact-lists';
import type { Effect, ProcessEvent, Protocol, ProtocolTypes } from '../../engine/kernel/protocol';
import { eventName } from '../../engine/kernel/run';
import { chartProblems } from './chart-problems';

/**
 * The bridge from XState to the kernel. XState chooses the transition for an event. The bridge then runs the named actions
 * and follows eventless transitions itself, because XState's snapshots take several times as long as the actions.
 * Tests compare the steps of every protocol with XState's public `transition()`.
 */
export interface Place<C> {
  readonly value: unknown;
  readonly context: C;
}
export type Transition<C, E> = readonly [place: Place<C>, effects: readonly E[]];

/** An event with the name by which a chart finds its transition. */
export type ChartEvent<P extends ProtocolTypes> = Named<ProcessEvent<P>>;
type Named<E> = E extends { readonly message: { readonly type: infer T } }
  ? E & { readonly type: T }
  : E extends { readonly timer: infer T }
    ? E & { readonly type: T }
    : E extends { readonly kind: 'synced' | 'request' }
      ? E & { readonly type: E['kind'] }
      : E;
export function chartEvent<P extends ProtocolTypes>(event: ProcessEvent<P>): ChartEvent<P> {
  return named(event) as unknown as ChartEvent<P>;
}

/** Field by field for frequent events: a spread takes several times as long. */
function named<P extends ProtocolTypes>(event: ProcessEvent<P>): EventObject {
  const { kind } = event;
  if (kind === 'message') {
    const { from, connection, message } = event;
    return { type: message.type, kind, from, connection, message } as EventObject;
  }
  if (kind === 'synced') return { type: kind, kind, stable: event.stable } as EventObject;
  if (kind === 'timer') return { type: event.timer, kind, timer: event.timer } as EventObject;
  return { ...event, type: eventName(event) };
}

/** The context in XState. It has only one field, because XState copies the context often. */
export interface Wrapped<C> {
  readonly knows: C;
}
/** A machine with its actions as plain functions. Each returns the new context and the effects. */
export interface Chart<C, E> {
  readonly machine: AnyStateMachine;
  readonly actions: Readonly<Record<string, (knows: C, event: EventObject) => readonly [C, readonly E[]]>>;
  /** What a process knows when it starts. */
  readonly first: (input: unknown) => C;
}

/** A transition of a chart. It names its guard and its actions. */
export interface Wire<A extends string = string, G extends string = string> {
  readonly guard?: G;
  readonly target?: string;
  readonly actions?: A | readonly A[];
  readonly reenter?: boolean;
}
type Wires<A extends string, G extends string> = Wire<A, G> | readonly Wire<A, G>[];
/** A state of a chart, or the whole chart. `source` names the paper or the code that describes it. */
export interface ChartState<A extends string, G extends string> {
  readonly id?: string;
  readonly meta?: { readonly source: string };
  readonly initial?: string;
  readonly entry?: A | readonly A[];
  readonly exit?: A;
  readonly always?: Wires<A, G>;
  readonly on?: Readonly<Record<string, Wires<A, G>>>;
  readonly states?: Readonly<Record<string, ChartState<A, G>>>;
}

/** What a chart is made of. The definition is XState's; its actions and guards are the names of these functions. */
export interface ChartParts<C, E, I> {
  readonly definition: object;
  readonly actions: Readonly<Record<string, (knows: C, event: never) => readonly [C, readonly E[]]>>;
  readonly guards?: Readonly<Record<string, (knows: C, event: never) => boolean>>;
  /** What a process knows when it starts. */
  readonly first: (input: I) => C;
}

/** Throws if the definition names a function that is missing, or needs a part of XState that the bridge does not have. */
export function chartOf<C, E, I>({ definition, actions, guards = {}, first }: ChartParts<C, E, I>): Chart<C, E> {
  const problems = chartProblems(definition, { actions, guards });
  assert(problems.length === 0, `the bridge can run the chart (${problems.join('; ')})`);
  const asked = Object.entries(guards).map(([name, holds]) => [
    name,
    ({ context, event }: { context: Wrapped<C>; event: EventObject }) => holds(context.knows, event as never),
  ]);
  const machine = createMachine(definition as never, { guards: Object.fromEntries(asked) } as never);
  return { machine, actions, first } as unknown as Chart<C, E>;
}

type Snapshot = ReturnType<AnyStateMachine['resolveState']>;
type Chosen = ReturnType<AnyStateMachine['getTransitionData']>[number];

/** One step in progress: the innermost active state, what the process knows, and its effects so far. */
interface Walk<C, E> {
  readonly chart: Chart<C, E>;
  readonly event: EventObject;
  state: AnyStateNode;
  knows: C;
  effects: readonly E[];
  /** The actions of the current transition. Null unless moves are recorded. */
  ran: ActionRun<C, E>[] | null;
}

/** The arguments of `start` or `step`. */
export type ChartCall<C = unknown> = { readonly chart: Chart<C, unknown> } & (
  | { readonly input: unknown }
  | { readonly place: Place<C>; readonly event: EventObject }
);

/** Null, except while a test collects the calls of a run to repeat them with XState. */
export const callLog: { calls: ChartCall[] | null } = { calls: null };

export function start<C, E>(chart: Chart<C, E>, input: unknown): Transition<C, E> {
  callLog.calls?.push({ chart, input } as ChartCall);
  const state = innermost(chart.machine.root);
  const event = { type: 'xstate.init' };
  const walk: Walk<C, E> = { chart, event, state, knows: chart.first(input), effects: none, ran: null };
  if (recorder.moves !== null) record(walk, null);
  enter(walk, null, state);
  settle(walk);
  return [{ value: placeValue(walk.state), context: walk.knows }, walk.effects];
}

/** One step. If the chart does not handle the event, the same place object comes back. */
export function step<C, E>(chart: Chart<C, E>, place: Place<C>, event: EventObject): Transition<C, E> {
  callLog.calls?.push({ chart, place, event } as ChartCall);
  const { machine } = chart;
  // XState reads only these fields to choose a transition.
  const snapshot = { machine, value: place.value, context: { knows: place.context } } as never as Snapshot;
  const [chosen] = machine.getTransitionData(snapshot, event);
  if (chosen === undefined) return [place, none];
  const before = stateAt(machine.root, place.value);
  const walk: Walk<C, E> = { chart, event, state: before, knows: place.context, effects: none, ran: null };
  take(walk, chosen);
  if (walk.state !== before || walk.knows !== place.context) settle(walk);
  return [{ value: walk.state === before ? place.value : placeValue(walk.state), context: walk.knows }, walk.effects];
}

/** How a process behaves that has a single chart. */
export const behaviourOf = <P extends ProtocolTypes & { state: Place<unknown> }>(
  chart: Chart<P['state']['context'], Effect<P>>,
): Pick<Protocol<P>, 'boot' | 'step'> => ({
  boot: (input) => start(chart, input),
  step: (state, event) => step(chart, state, chartEvent(event)),
});

function settle<C, E>(walk: Walk<C, E>): void {
  for (let next = eventlessFrom(walk); next !== undefined; next = eventlessFrom(walk)) take(walk, next);
}

/** The first enabled eventless transition, from the innermost state outwards. */
function eventlessFrom<C, E>({ chart, event, state, knows }: Walk<C, E>): Chosen | undefined {
  const { guards } = chart.machine.implementations;
  for (let node: AnyStateNode | undefined = state; node !== undefined; node = node.parent) {
    for (const candidate of node.always ?? []) {
      if (candidate.guard === undefined) return candidate;
      const holds = typeof candidate.guard === 'string' ? guards[candidate.guard] : undefined;
      assert(typeof holds === 'function', 'eventless transitions have named guards');
      if (holds({ context: { knows }, event } as never, undefined as never)) return candidate;
    }
  }
  return undefined;
}

/** Leaves states from the inside out, runs the transition's own actions, then enters states from the outside in. */
function take<C, E>(walk: Walk<C, E>, chosen: Chosen): void {
  if (recorder.moves !== null) record(walk, chosen);
  const { source, target, reenter, actions } = chosen;
  const to = target?.[0];
  if (to === undefined) return run(walk, actions);
  const domain = !reenter && isWithin(to, source) ? source : sharedParent(source, to);
  for (let node = walk.state; node !== domain && node.parent !== undefined; node = node.parent) run(walk, node.exit);
  run(walk, actions);
  walk.state = innermost(to);
  enter(walk, domain, walk.state);
}

/** Enters all states around `node` that are inside of `domain`, from the outside in; without a domain, all of them. */
function enter<C, E>(walk: Walk<C, E>, domain: AnyStateNode | null, node: AnyStateNode): void {
  if (node === domain) return;
  if (node.parent !== undefined) enter(walk, domain, node.parent);
  run(walk, node.entry);
}

function run<C, E>(walk: Walk<C, E>, names: readonly unknown[]): void {
  for (const name of names) {
    const act = walk.chart.actions[name as string];
    // Not `assert`: its message would be built for every action.
    if (act === undefined) throw new Error(`the chart has no action with the name ${String(name)}`);
    const [knows, asked] = act(walk.knows, walk.event);
    walk.ran?.push({ name: name as string, before: walk.knows, after: knows, effects: asked });
    walk.knows = knows;
    if (asked.length > 0) walk.effects = walk.effects.length === 0 ? asked : joined(walk.effects, asked);
  }
}

/** Records the transition that comes next, or the start of the chart. `run` then adds the actions. */
function record<C, E>(walk: Walk<C, E>, chosen: Chosen | null): void {
  const target = chosen?.target?.[0];
  walk.ran = [];
  recorder.moves?.push({
    chart: walk.chart.machine.id,
    from: chosen === null ? null : pathOf(walk.state),
    to: pathOf(target === undefined ? walk.state : innermost(target)),
    source: chosen === null ? '' : pathOf(chosen.source),
    target: target === undefined ? null : pathOf(target),
    event: chosen?.eventType ?? '',
    guard: typeof chosen?.guard === 'string' ? chosen.guard : null,
    actions: walk.ran,
  });
}

const pathOf = (node: AnyStateNode): string => node.path.join('.');

const isWithin = (node: AnyStateNode, outer: AnyStateNode): boolean =>
  node === outer || (node.parent !== undefined && isWithin(node.parent, outer));

/** The innermost state around both, itself neither of them. */
function sharedParent(source: AnyStateNode, to: AnyStateNode): AnyStateNode {
  const parent = to.parent ?? to;
  return parent === to || (parent !== source && isWithin(source, parent)) ? parent : sharedParent(source, parent);
}

function innermost(node: AnyStateNode): AnyStateNode {
  const first = node.initial?.target[0];
  return first === undefined ? node : innermost(first);
}

function stateAt(node: AnyStateNode, value: unknown): AnyStateNode {
  const key = typeof value === 'string' ? value : Object.keys(value as object)[0];
  const child = key === undefined ? undefined : node.states[key];
  assert(key !== undefined && child !== undefined, 'a place names states of its chart');
  return typeof value === 'string' ? child : stateAt(child, (value as Readonly<Record<string, unknown>>)[key]);
}

function placeValue(state: AnyStateNode): unknown {
  let value: unknown = state.key;
  for (let node = state.parent; node?.parent !== undefined; node = node.parent) value = { [node.key]: value };
  return value;
}

const none: readonly never[] = [];
