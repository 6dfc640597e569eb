import type { Act, Refusal } from '../../src/engine/kernel/act';
import {
  type Duration,
  duration,
  type Instant,
  instant,
  type ProcessId,
  processId,
  type RequestId,
} from '../../src/engine/kernel/ids';
import type { Effect, ProcessEvent, Protocol, ProtocolTypes } from '../../src/engine/kernel/protocol';
import { advanceTo, begin, intervene } from '../../src/engine/kernel/run';
import type { Step, Trace } from '../../src/engine/kernel/trace';
import { slice } from '../../src/engine/kernel/vector';
import { isRunning, processOf, type Range, type Running, type Setup } from '../../src/engine/kernel/world';

/** A protocol whose processes only do what requests tell them, and remember what they received. */
export interface Toy extends ProtocolTypes {
  state: ToyState;
  stable: number;
  message: { readonly type: 'NOTE' | 'HINT'; readonly text: string };
  timer: 'bell' | 'clock';
  request: readonly Order[];
  result: string;
  milestone: 'told' | 'exited';
  channel: 'wire';
  config: null;
  kind: 'toy';
}

/** What a request tells a process to do. `to` means the newest connection with that peer. */
export type Order =
  | { readonly type: 'listen'; readonly open: boolean }
  | { readonly type: 'dial'; readonly to: ProcessId; readonly timeout?: Duration }
  | { readonly type: 'hangUp' | 'note' | 'hint'; readonly to: ProcessId; readonly text?: string }
  | { readonly type: 'write'; readonly value: number }
  | { readonly type: 'start'; readonly timer: Toy['timer']; readonly span: Duration }
  | { readonly type: 'stop'; readonly timer: Toy['timer'] }
  | { readonly type: 'answer' | 'abandon' }
  | { readonly type: 'exit'; readonly code: number };

interface ToyState {
  readonly self: ProcessId;
  /** Everything that it received, oldest first. */
  readonly heard: readonly string[];
  readonly connections: Readonly<Record<number, number>>;
}

export const toy: Protocol<Toy> = {
  id: 'toy',
  channels: { wire: 'stream' },
  rules: [],
  milestones: ['told', 'exited'],
  auditor: { invariants: [], begin: () => 0, observe: (ghost) => [Number(ghost) + 1, []] },
  boot: ({ self, stable }) => [
    { self, heard: [`boot ${stable}`], connections: {} },
    [{ type: 'listen', channel: 'wire', open: true }],
  ],
  step(state, event) {
    const text = describeEvent(event);
    const heard = text === null ? state.heard : [...state.heard, text];
    const next = { ...state, heard, connections: connectionsAfter(state.connections, event) };
    return [next, isRequest(event) ? event.request.flatMap((order) => effectsOf(next, order, event.id)) : []];
  },
  emptyStable: () => 0,
};

type ToyEvent = ProcessEvent<Toy>;
const isRequest = (event: ToyEvent): event is Extract<ToyEvent, { readonly kind: 'request' }> =>
  event.kind === 'request';

function describeEvent(event: ToyEvent): string | null {
  switch (event.kind) {
    case 'message':
      return `${event.message.text} from ${event.from}`;
    case 'connection':
      return `${event.type} ${event.peer}`;
    case 'synced':
      return `synced ${event.stable}`;
    case 'request':
      return null;
    case 'timer':
      return event.timer;
  }
}

function connectionsAfter(connections: ToyState['connections'], event: ToyEvent): ToyState['connections'] {
  return event.kind === 'connection' && event.type === 'connected'
    ? { ...connections, [event.peer]: event.connection }
    : connections;
}

function effectsOf({ connections }: ToyState, order: Order, request: RequestId): readonly Effect<Toy>[] {
  switch (order.type) {
    case 'listen':
      return [{ type: 'listen', channel: 'wire', open: order.open }];
    case 'dial':
      return [{ type: 'dial', to: order.to, channel: 'wire', timeout: order.timeout ?? duration(1_000_000) }];
    case 'hangUp':
      return [{ type: 'hangUp', connection: (connections[order.to] ?? -1) as never }];
    case 'note':
      return [
        {
          type: 'send',
          to: order.to,
          connection: (connections[order.to] ?? -1) as never,
          message: { type: 'NOTE', text: order.text ?? '' },
        },
      ];
    case 'hint':
      return [{ type: 'send', to: order.to, connection: null, message: { type: 'HINT', text: order.text ?? '' } }];
    case 'write':
      return [{ type: 'persist', stable: order.value }];
    case 'start':
      return [{ type: 'startTimer', timer: order.timer, between: [order.span, order.span] }];
    case 'stop':
      return [{ type: 'stopTimer', timer: order.timer }];
    case 'answer':
      return [
        { type: 'reply', request, result: 'yes' },
        { type: 'reach', milestone: 'told', facts: { request } },
      ];
    case 'abandon':
      return [{ type: 'abandon', request }];
    case 'exit':
      return [order];
    default:
      return [];
  }
}

export type ToyTrace = Trace<Toy>;
export type ToyAct = Act<Toy>;

export interface ToyOptions {
  readonly processes?: number;
  readonly seed?: number;
  readonly latency?: Range;
  readonly disk?: Range;
  readonly start?: 'all' | 'none';
}

export const ms = (n: number): Duration => duration(n * 1000);
export const at = (n: number): Instant => instant(n * 1000);
export const [p1, p2, p3] = [processId(1), processId(2), processId(3)] as const;

export function toySetup({
  processes = 2,
  seed = 1,
  latency = [ms(10), ms(10)],
  disk = [ms(5), ms(5)],
  start = 'all',
}: ToyOptions): Setup<Toy> {
  return {
    protocol: 'toy',
    seed,
    processes: Array.from({ length: processes }, (_, i) => ({
      id: processId(i + 1),
      name: `P${i + 1}`,
      kind: 'toy',
      stable: 0,
    })),
    config: null,
    timing: { latency, disk },
    start,
    rulesOff: [],
  };
}

export const bootedToys = (options: ToyOptions = {}): ToyTrace => advanceTo(begin(toy, toySetup(options)), at(1));

export const connectedToys = (options: ToyOptions = {}): ToyTrace =>
  runFor(order(bootedToys(options), p1, { type: 'dial', to: p2 }), ms(100));

/** Carries out an act, which must be possible. */
export function act(trace: ToyTrace, deed: ToyAct, when?: Instant): ToyTrace {
  const result = intervene(trace, deed, when);
  if (!result.ok) throw new Error(`${deed.type} is refused: ${result.refusal}`);
  return result.trace;
}

export const actAfter = (trace: ToyTrace, span: Duration, deed: ToyAct): ToyTrace =>
  act(trace, deed, instant(trace.head.world.now + span));

export function refusalOf(trace: ToyTrace, deed: ToyAct): Refusal | null {
  const result = intervene(trace, deed);
  return result.ok ? null : result.refusal;
}

export const order = (trace: ToyTrace, process: ProcessId, ...orders: readonly Order[]): ToyTrace =>
  act(trace, { type: 'request', process, request: orders });

export const orderAfter = (
  trace: ToyTrace,
  span: Duration,
  process: ProcessId,
  ...orders: readonly Order[]
): ToyTrace => actAfter(trace, span, { type: 'request', process, request: orders });

export const runFor = (trace: ToyTrace, span: Duration): ToyTrace =>
  advanceTo(trace, instant(trace.head.world.now + span));

export function running({ head }: ToyTrace, id: ProcessId): Running<Toy> {
  const process = processOf(head.world, id);
  if (!isRunning(process)) throw new Error(`process ${id} runs`);
  return process;
}

/** What a process has received since its start. */
export const heard = (trace: ToyTrace, id: ProcessId): readonly string[] => running(trace, id).state.heard.slice(1);
export const notes = (trace: ToyTrace, id: ProcessId): readonly string[] =>
  heard(trace, id).flatMap((text) => /^(.*) from \d+$/.exec(text)?.[1] ?? []);

export const stepsOf = (trace: ToyTrace): readonly Step<Toy>[] => [...slice(trace.steps)];
