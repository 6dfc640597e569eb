import { type Model, wholeDisk } from '../contract/model';
import { assert } from '../kernel/assert';
import { callsIn, hasFailed } from '../kernel/code';
import { type ConnectionId, instant, type ProcessId } from '../kernel/ids';
import { diskWithout } from '../kernel/losses';
import type { Effect, ProcessEvent, ProtocolTypes } from '../kernel/protocol';
import type { Referee, Seen } from '../kernel/referee';
import type { Setup } from '../kernel/world';

type Any = ProtocolTypes;

/** A process without time, causes and generators: all that decides what it does next. */
export interface Body {
  readonly self: ProcessId;
  /** Null: it is down. */
  readonly state: unknown;
  readonly disk: unknown;
  /** The write in progress, and the one after it. */
  readonly writes: readonly unknown[];
  /** Its disk is slow until these writes are done. */
  readonly slow?: SlowWrite;
  readonly timers: readonly string[];
  readonly sockets: Readonly<Record<number, { readonly peer: ProcessId; readonly channel: string }>>;
  readonly listening: readonly string[];
  /** What the referee remembers of it. */
  readonly memory: unknown;
  /** It has never run. Its first start is no restart, so it can come at any moment. */
  readonly isNew?: true;
  /** Its disk has lost something. That happens once in a run, and the budget of faults has no bit left for it. */
  readonly hasForgotten?: true;
  /** A call of the user's function has failed. That ends the search. */
  readonly hasFailed?: true;
}

/** What a process has done since its slow write began. */
export interface SlowWrite {
  /** It has handled another event. */
  readonly isOvertaken: boolean;
  /** It has sent a message, or answered a client. */
  readonly hasSpoken: boolean;
}

export interface Dial {
  readonly to: ProcessId;
  readonly channel: string;
  readonly timeout: number;
}

/** What can happen to a process. `goOn` ends its own steps, and `dialling` starts the wait for a peer that is cut off. */
export type Stimulus =
  | ProcessEvent<Any>
  | { readonly kind: 'boot' | 'crash' | 'goOn' }
  /** A crash that also takes this from the disk. */
  | { readonly kind: 'forget'; readonly what: string }
  | ({ readonly kind: 'dialling' } & Dial);

/** A message, or the end of a stream. */
export type Arrival = Extract<ProcessEvent<Any>, { readonly connection: unknown }>;

/** The shortest and the longest time until a timer runs out, in microseconds. */
export type Span = readonly [number, number];

/** One step of a process. It is also one step in the kernel. */
export interface Beat {
  readonly before: Body;
  readonly after: Body;
  readonly stimulus: Stimulus;
  readonly effects: readonly Effect<Any>[];
  readonly sent: readonly { readonly to: ProcessId; readonly arrival: Arrival }[];
  readonly dials: readonly Dial[];
  /** What the referee has to judge, or null. */
  readonly deed: unknown;
  /** The timers that it has started. Null: stopped. */
  readonly spans: Readonly<Record<string, Span | null>>;
}

export interface Cast {
  readonly model: Model;
  readonly setup: Setup<Any>;
}

type Draft = { -readonly [K in keyof Body]: Body[K] };
interface Turn {
  readonly after: Draft;
  readonly sent: Beat['sent'][number][];
  readonly dials: Dial[];
  readonly spans: Record<string, Span | null>;
}

const dialTimer = ({ to, channel }: Dial): string => `dial ${to} ${channel}`;

/** The event of a timer. The timeout of a dial is a timer only here. */
export function ringing(timer: string): ProcessEvent<Any> {
  const [word, peer, channel = ''] = timer.split(' ');
  return word === 'dial'
    ? { kind: 'connection', type: 'dialFailed', peer: Number(peer) as ProcessId, channel }
    : { kind: 'timer', timer };
}

export function refereeOf({ protocol: { auditor } }: Model): Referee<Any> {
  assert(auditor.referee !== undefined, 'a protocol with a model has a referee');
  return auditor.referee;
}

export const seen = ({ self: id, state, disk }: Body): Seen<Any> => ({ id, state, disk });

export function beat({ model, setup }: Cast, before: Body, stimulus: Stimulus): Beat {
  const { isNew: _, ...started } = before;
  const turn: Turn = { after: started, sent: [], dials: [], spans: {} };
  const { after } = turn;
  let effects: readonly Effect<Any>[] = [];
  let event: ProcessEvent<Any> | null = null;
  if (stimulus.kind === 'crash') stop(turn);
  else if (stimulus.kind === 'forget') forget(turn, { model, setup }, stimulus.what);
  else if (stimulus.kind === 'dialling') setTimer(turn, dialTimer(stimulus), [stimulus.timeout, stimulus.timeout]);
  else if (stimulus.kind === 'boot') {
    const { self, disk: stable } = before;
    const kind = setup.processes.find(({ id }) => id === self)?.kind ?? '';
    [after.state, effects] = model.protocol.boot({
      self,
      kind,
      config: setup.config,
      rulesOff: setup.rulesOff,
      stable,
    });
  } else if (stimulus.kind !== 'goOn') {
    event = stimulus as ProcessEvent<Any>;
    receive(turn, event);
    [after.state, effects] = model.protocol.step(before.state, event, instant(0));
    if (setup.code !== undefined && callsIn({ effects }).some(hasFailed)) after.hasFailed = true;
  }
  const exit = effects.findIndex(({ type }) => type === 'exit');
  if (exit !== -1) effects = effects.slice(0, exit + 1);
  for (const effect of effects) perform(turn, effect);
  const move = { before: seen(before), after: seen(after), event: event?.kind === 'request' ? null : event, effects };
  const [memory, deed] = refereeOf(model).remember(before.memory, move);
  after.memory = memory;
  return { before, after, stimulus, effects, deed, sent: turn.sent, dials: turn.dials, spans: turn.spans };
}

/** What the host does before it hands an event to the process. */
function receive(turn: Turn, event: ProcessEvent<Any>): void {
  const { after } = turn;
  if (event.kind === 'timer') setTimer(turn, event.timer, null);
  if (event.kind === 'synced') [after.disk, ...after.writes] = after.writes;
  if (event.kind !== 'connection') return;
  const { peer, channel } = event;
  if (event.type === 'dialFailed') setTimer(turn, dialTimer({ to: peer, channel, timeout: 0 }), null);
  else if (event.type === 'disconnected') after.sockets = without(after.sockets, event.connection);
  else after.sockets = { ...after.sockets, [event.connection]: { peer, channel } };
}

function perform(turn: Turn, effect: Effect<Any>): void {
  const { after } = turn;
  switch (effect.type) {
    case 'send': {
      const { to, connection, message } = effect;
      if (connection === null || connection in after.sockets)
        turn.sent.push({ to, arrival: { kind: 'message', from: after.self, connection, message } });
      return;
    }
    case 'dial':
      turn.dials.push({ to: effect.to, channel: effect.channel, timeout: effect.timeout });
      return;
    case 'hangUp':
      return hangUp(turn, effect.connection);
    case 'listen':
      after.listening = withOrWithout(after.listening, effect.channel, effect.open);
      return;
    case 'persist':
      after.writes = [...after.writes.slice(0, 1), effect.stable];
      return;
    case 'startTimer':
      return setTimer(turn, effect.timer, effect.between);
    case 'stopTimer':
      return setTimer(turn, effect.timer, null);
    case 'exit':
      return stop(turn);
    default:
      return;
  }
}

function hangUp({ after, sent }: Turn, connection: ConnectionId): void {
  const socket = after.sockets[connection];
  if (socket === undefined) return;
  after.sockets = without(after.sockets, connection);
  sent.push({ to: socket.peer, arrival: closing(after.self, socket.channel, connection) });
}

/** What the other end receives when `peer` closes a stream. */
export const closing = (peer: ProcessId, channel: string, connection: ConnectionId): Arrival => ({
  ...{ kind: 'connection', type: 'disconnected' },
  ...{ peer, channel, connection },
});

function stop(turn: Turn): void {
  for (const connection of Object.keys(turn.after.sockets)) hangUp(turn, Number(connection) as ConnectionId);
  for (const timer of turn.after.timers) turn.spans[timer] = null;
  Object.assign(turn.after, { state: null, writes: [], timers: [], listening: [] });
}

function forget(turn: Turn, { model: { protocol }, setup }: Cast, what: string): void {
  const { after } = turn;
  stop(turn);
  after.disk = what === wholeDisk ? protocol.emptyStable(setup.config) : diskWithout(protocol, after.disk, { what });
  after.hasForgotten = true;
}

function setTimer({ after, spans }: Turn, timer: string, span: Span | null): void {
  if (span === null && !after.timers.includes(timer)) return;
  after.timers = withOrWithout(after.timers, timer, span !== null);
  spans[timer] = span;
}

function withOrWithout(names: readonly string[], name: string, isIn: boolean): readonly string[] {
  if (names.includes(name) === isIn) return names;
  return isIn ? [...names, name].sort() : names.filter((other) => other !== name);
}

function without(sockets: Body['sockets'], connection: ConnectionId): Body['sockets'] {
  const { [connection]: _, ...others } = sockets;
  return others;
}

/** What the process does next without anybody else. It sends before its disk has finished, as it usually does in the kernel. */
export function ownSteps({ model }: Cast, { timers, writes, slow }: Body): readonly Stimulus[] {
  const own: Stimulus[] = timers.filter((timer) => model.ownSteps?.includes(timer)).map(ringing);
  if (writes.length > 0 && slow === undefined) own.push(endOfWrite(writes));
  return own;
}

export const endOfWrite = (writes: Body['writes']): Stimulus => ({ kind: 'synced', stable: writes[0] });

/** The process after some steps. Its disk is no longer slow once it has nothing to write. */
export function bodyAfter(beats: readonly Beat[]): Body {
  const [{ before, stimulus }, { after }] = [beats[0], beats.at(-1)] as [Beat, Beat];
  if (after.slow === undefined) return after;
  const { slow, ...usual } = after;
  if (after.writes.length === 0) return usual;
  const isOvertaken = slow.isOvertaken || (before.writes.length > 0 && stimulus.kind !== 'synced');
  const speaks = beats.some(({ effects }) => effects.some(({ type }) => type === 'send' || type === 'reply'));
  return { ...after, slow: { isOvertaken, hasSpoken: slow.hasSpoken || speaks } };
}

export const withSlowDisk = (body: Body): Body => ({ ...body, slow: { isOvertaken: false, hasSpoken: false } });

/** A process that needs more own steps than this runs in a circle. */
const mostOwnSteps = 1000;

/** The step for a stimulus, and all own steps that follow. */
export function toTheEnd(cast: Cast, body: Body, stimulus: Stimulus): readonly Beat[] {
  const beats = [beat(cast, body, stimulus)];
  for (;;) {
    const { after } = beats[beats.length - 1] as Beat;
    const [next] = ownSteps(cast, after);
    if (next === undefined) return beats;
    assert(beats.length < mostOwnSteps, 'the own steps of a process end');
    beats.push(beat(cast, after, next));
  }
}

/** The same with a crash before the own steps have ended: after each of them, and in each order of disk and sends. */
export function cutShort(cast: Cast, body: Body, stimulus: Stimulus): readonly (readonly Beat[])[] {
  const cuts: (readonly Beat[])[] = [];
  const reached = new Set<string>();
  for (const open = [[beat(cast, body, stimulus)]]; open.length > 0;) {
    const beats = open.shift() as readonly Beat[];
    const { after } = beats[beats.length - 1] as Beat;
    const next = ownSteps(cast, after);
    const writes = beats.filter((each) => each.stimulus.kind === 'synced').length;
    const progress = `${writes} ${beats.flatMap(({ sent }) => sent).length} ${after.timers}`;
    if (next.length === 0 || reached.has(`${progress} ${beats.length}`)) continue;
    reached.add(`${progress} ${beats.length}`);
    cuts.push([...beats, beat(cast, after, { kind: 'crash' })]);
    for (const each of next) open.push([...beats, beat(cast, after, each)]);
  }
  return cuts;
}
