import { type AgendaItem, first, type InFlight, withoutFirst } from './agenda';
import { unreachable } from './assert';
import { setAside } from './by-hand';
import {
  changeProcess,
  type Draft,
  draftOf,
  freshId,
  nextInstant,
  ownProcess,
  schedule,
  setProcess,
  setTimer,
  worldOf,
} from './draft';
import { perform, startWrite, without } from './effects';
import { withFirstTimeout } from './first-timeout';
import { type Instant, instant, type StepIndex } from './ids';
import { transmit } from './network';
import type { Effect, ProcessEvent, Protocol, ProtocolTypes } from './protocol';
import { hasEarlier } from './revision';
import type { LostMessage, Occurrence, Step } from './trace';
import { currentWrite, isRunning, type Process, positionOf, type Running, type Setup, type World } from './world';

/** What never changes in a run. */
export interface Cast<P extends ProtocolTypes> {
  readonly protocol: Protocol<P>;
  readonly setup: Setup<P>;
}

export interface Happening<P extends ProtocolTypes> {
  readonly world: World<P>;
  readonly step: Step<P>;
}

/** Executes the next step. Returns null if nothing is due up to `limit`. */
export function happen<P extends ProtocolTypes>(
  cast: Cast<P>,
  world: World<P>,
  index: StepIndex,
  limit: number,
): Happening<P> | null {
  if (world.hand !== undefined) {
    const { free, rejoin } = setAside(world, cast.protocol);
    const next = happen(cast, free, index, limit);
    return next && { world: rejoin(next.world), step: next.step };
  }
  const draft = draftOf(world);
  for (let item = first(draft.agenda); item !== null && item.at <= limit; item = first(draft.agenda)) {
    draft.agenda = withoutFirst(draft.agenda);
    const handed = receive(cast, draft, item);
    // No process notices this event, so it is not a step. What it changed goes into the next step.
    if (handed === null) continue;
    draft.now = nextInstant(draft.now, item.at);
    draft.cause = index;
    return conclude(cast, draft, index, item, handed);
  }
  // Drop the draft. The next call finds the same agenda, so a run does not depend on the limits of earlier calls.
  return null;
}

/**
 * Handles events up to `limit` that involve no process, and stops before the first one that does. Examples are refused
 * connections and timers that moved to a later time. A live run and its replay both drain the world before an act, so
 * the act finds the same world.
 */
export function drain<P extends ProtocolTypes>(cast: Cast<P>, world: World<P>, limit: Instant): World<P> {
  if (world.hand !== undefined) {
    const { free, rejoin } = setAside(world, cast.protocol);
    return rejoin(drain(cast, free, limit));
  }
  let drained = world;
  for (let item = first(drained.agenda); item !== null && item.at <= limit; item = first(drained.agenda)) {
    const draft = draftOf(drained);
    draft.agenda = withoutFirst(draft.agenda);
    // This event belongs to a process, so it comes after the act. Return the world whose agenda still contains it.
    if (receive(cast, draft, item) !== null) return drained;
    drained = worldOf(draft);
  }
  return drained;
}

/** What an agenda entry means for a process: an event, a start, or a lost message. */
type Handed<P extends ProtocolTypes> =
  | { readonly type: 'event'; readonly position: number; readonly event: ProcessEvent<P> }
  | { readonly type: 'boot'; readonly position: number }
  | LostMessage<P>;

function conclude<P extends ProtocolTypes>(
  cast: Cast<P>,
  draft: Draft<P>,
  index: StepIndex,
  item: AgendaItem<P>,
  handed: Handed<P>,
): Happening<P> {
  // A lost message is a step too. Otherwise a run could not show why a server got no answer.
  if (handed.type === 'lost') return happeningOf(draft, index, item, handed, { effects: [], verdict: 'lost' });
  const process = (draft.processes[handed.position] as Process<P>).id;
  if (handed.type === 'boot') {
    const effects = boot(cast, draft, handed.position);
    return happeningOf(draft, index, item, { type: 'boot', process }, { effects, verdict: 'handled' });
  }
  const isMessage = item.type === 'arrive';
  const occurrence: Occurrence<P> = {
    type: 'event',
    process,
    event: handed.event,
    message: isMessage ? item.id : null,
    sentAt: isMessage ? item.sentAt : null,
  };
  return happeningOf(draft, index, item, occurrence, hand(cast, draft, handed.position, handed.event));
}

/** A trace has up to 100,000 steps. This one literal builds all of them, so that V8 gives them the same compact shape. */
const happeningOf = <P extends ProtocolTypes>(
  draft: Draft<P>,
  index: StepIndex,
  { cause }: AgendaItem<P>,
  occurrence: Occurrence<P>,
  { effects, verdict }: Pick<Step<P>, 'effects' | 'verdict'>,
): Happening<P> => ({ world: worldOf(draft), step: { index, at: draft.now, cause, occurrence, effects, verdict } });

/** Gives an event to a running process and applies its effects. */
export function hand<P extends ProtocolTypes>(
  cast: Cast<P>,
  draft: Draft<P>,
  position: number,
  event: ProcessEvent<P>,
): { effects: readonly Effect<P>[]; verdict: Step<P>['verdict'] } {
  const process = draft.processes[position] as Running<P>;
  const [state, effects] = cast.protocol.step(process.state, event, draft.now);
  // This compares identity. A protocol that ignores an event must return the same object, or the step counts as
  // handled.
  if (state === process.state && effects.length === 0) return { effects, verdict: 'ignored' };
  // Set the state before the effects. If one of them is an exit, `earlier` must contain the new state.
  ownProcess(draft, position, process).state = state;
  return { effects: perform(draft, cast.setup, position, effects), verdict: 'handled' };
}

/** No two steps share an instant, so the first starts of a run take some microseconds. */
const beginning = 1000;

/** Starts a stopped process from its disk. */
export function boot<P extends ProtocolTypes>(cast: Cast<P>, draft: Draft<P>, position: number): readonly Effect<P>[] {
  const { id, kind, disk, random, incarnation, earlier, skew } = draft.processes[position] as Process<P>;
  const { config: shared, rulesOff } = cast.setup;
  const config = (disk.voters && cast.protocol.withVoters?.(shared, id, disk.voters)) ?? shared;
  // The process gets only its disk. With `earlier`, it would remember votes and acks that the crash has erased.
  const { stable } = disk;
  const beginsRun = incarnation === 0 && draft.now < beginning && stable === cast.setup.processes[position]?.stable;
  const [state, effects] = cast.protocol.boot({ self: id, kind, config, rulesOff, stable, beginsRun }, draft.now);
  setProcess(draft, position, {
    status: 'up',
    id,
    kind,
    disk,
    random,
    // The agenda can still contain the end of a write that the crash interrupted. With the old number, it would end the
    // first write of this incarnation too early.
    incarnation: incarnation + 1,
    earlier,
    skew,
    state,
    timers: {},
    sockets: new Map(),
    listening: [],
    waiting: [],
    pending: [],
  });
  const firstTimeout = incarnation === 0 ? cast.setup.processes[position]?.firstTimeout : undefined;
  return perform(draft, cast.setup, position, withFirstTimeout(effects, firstTimeout));
}

/** Returns what an agenda entry means for its process. Null if it has no effect, for example after a crash. */
function receive<P extends ProtocolTypes>(cast: Cast<P>, draft: Draft<P>, item: AgendaItem<P>): Handed<P> | null {
  // A host can answer without its process. That is not a step, so the answer has the same cause as the packet.
  draft.cause = item.cause;
  const position = positionOf(draft.was, item.type === 'arrive' ? item.to : item.process);
  const process = draft.processes[position];
  if (process === undefined) return null;
  // An act can start a process before its boot is due. A second boot would erase its state.
  if (item.type === 'boot') return isRunning(process) ? null : { type: 'boot', position };
  // A paused process is silent, but its connections stay open. So its peers notice the pause only by their own timers.
  if (process.status === 'paused' && (item.type !== 'synced' || hasEarlier(cast.setup, 'pause-stops-disk')))
    return wait(draft, position, process, item);
  // Set the clock before the host answers. Otherwise a refusal would leave at the time of the last step, and could
  // arrive before the dial that it refuses.
  draft.now = instant(Math.max(draft.now, item.at));
  if (item.type === 'arrive') return arrive(draft, position, process, item);
  if (!isRunning(process)) return null;
  switch (item.type) {
    case 'timer': {
      const timer = process.timers[item.timer];
      // A heap can remove only its first entry, so the entry of a stopped timer stays until now. Only the entry that
      // the timer names may fire it.
      if (timer === undefined || timer.entry !== item.id) return null;
      // The timer was restarted after this entry was scheduled (see `startTimer`). If it fired now, a follower would
      // suspect a leader that has just sent a heartbeat.
      if (timer.due > item.at) {
        const entry = schedule(draft, {
          at: timer.due,
          id: freshId(draft),
          cause: draft.cause,
          type: 'timer',
          process: process.id,
          timer: item.timer,
        });
        setTimer(draft, position, process, item.timer, { ...timer, entry, entryAt: timer.due });
        return null;
      }
      // Remove it before the process reacts, because the reaction often starts the same timer again.
      setTimer(draft, position, process, item.timer, null);
      return { type: 'event', position, event: { kind: 'timer', timer: item.timer } };
    }
    case 'event':
      // After a crash, the client has already lost this request. The next incarnation must not execute it.
      return item.incarnation === process.incarnation || hasEarlier(cast.setup, 'request-outlives-crash')
        ? { type: 'event', position, event: item.event }
        : null;
    case 'synced': {
      const write = currentWrite(process.disk);
      const event = item.incarnation === process.incarnation ? finishWrite(cast, draft, position, process) : null;
      if (event === null || process.status === 'up') return event && { type: 'event', position, event };
      // The operating system finishes the write of a paused process. The process learns it only after it resumes.
      return wait(draft, position, process, { ...item, type: 'event', event, write });
    }
    case 'dialTimeout': {
      const socket = process.sockets.get(item.connection);
      if (socket === undefined || socket.open) return null;
      // Forget the connection. If the peer accepts it after all, `arrive` closes the other end.
      changeProcess(draft, position, { sockets: without(process.sockets, item.connection) });
      const { peer, channel } = socket;
      return { type: 'event', position, event: { kind: 'connection', type: 'dialFailed', peer, channel } };
    }
    default:
      return unreachable(item);
  }
}

/** Saves an event for a paused process until it resumes. */
function wait<P extends ProtocolTypes>(
  draft: Draft<P>,
  position: number,
  { waiting }: Running<P>,
  item: AgendaItem<P>,
): null {
  changeProcess(draft, position, { waiting: [...waiting, item] });
  return null;
}

function finishWrite<P extends ProtocolTypes>(
  cast: Cast<P>,
  draft: Draft<P>,
  position: number,
  process: Running<P>,
): Extract<ProcessEvent<P>, { readonly kind: 'synced' }> | null {
  const { writing, next } = process.disk;
  if (writing === null) return null;
  const own = ownProcess(draft, position, process);
  const { slowness, voters } = process.disk;
  own.disk = { stable: writing.stable, writing: null, next: null, slowness, voters };
  // Pass `own`: `startWrite` keeps the stable value that it finds, and `process` still has the one before this write.
  if (next !== null) startWrite(draft, cast.setup, position, own, next);
  // Report what is on disk, not the newest value. A crash can still erase `next`, so an ack for it could lose a write.
  return { kind: 'synced', stable: writing.stable };
}

/** Handles a packet that arrives: a message, or a signal that opens or closes a stream. */
function arrive<P extends ProtocolTypes>(
  draft: Draft<P>,
  position: number,
  process: Process<P>,
  item: InFlight<P>,
): Handed<P> | null {
  const { parcel, from, to } = item;
  const running = isRunning(process) ? process : null;
  if (parcel.type === 'message') return arriveMessage(draft, position, process, item, parcel);
  const { connection, channel } = parcel;
  // A host without power refuses nothing. The peer waits until its dial times out.
  if (process.status === 'dead') return null;
  const socket = running?.sockets.get(connection);
  switch (parcel.type) {
    case 'dial': {
      // The host is up and refuses at once. So peers notice a crash earlier than a power failure.
      if (running === null || !running.listening.includes(channel)) {
        transmit(draft, to, from, { type: 'refuse', connection, channel });
        return null;
      }
      const sockets = new Map(running.sockets).set(connection, { peer: from, channel, open: true });
      changeProcess(draft, position, { sockets });
      // Send `accept` before the process reacts. The stream keeps this order, so the peer is connected before it
      // receives the first message.
      transmit(draft, to, from, { type: 'accept', connection, channel });
      const event = { kind: 'connection', type: 'connected', peer: from, channel, connection, dialled: false } as const;
      return { type: 'event', position, event };
    }
    case 'accept': {
      // This end gave up while the answer was on its way. Without a `close`, the peer would keep a connection to
      // nowhere.
      if (running === null || socket === undefined) {
        transmit(draft, to, from, { type: 'close', connection, channel });
        return null;
      }
      changeProcess(draft, position, { sockets: new Map(running.sockets).set(connection, { ...socket, open: true }) });
      const event = { kind: 'connection', type: 'connected', peer: from, channel, connection, dialled: true } as const;
      return { type: 'event', position, event };
    }
    case 'refuse':
    case 'close': {
      // Both ends can close a connection at the same time. Then this process has already forgotten it.
      if (running === null || socket === undefined) return null;
      changeProcess(draft, position, { sockets: without(running.sockets, connection) });
      // Before `connected`, the process must not see `disconnected`. For it, the dial has failed.
      const event = socket.open
        ? ({ kind: 'connection', type: 'disconnected', peer: from, channel, connection } as const)
        : ({ kind: 'connection', type: 'dialFailed', peer: from, channel } as const);
      return { type: 'event', position, event };
    }
    default:
      return unreachable(parcel);
  }
}

function arriveMessage<P extends ProtocolTypes>(
  draft: Draft<P>,
  position: number,
  process: Process<P>,
  item: InFlight<P>,
  parcel: Extract<InFlight<P>['parcel'], { type: 'message' }>,
): Handed<P> | null {
  const { connection, message } = parcel;
  const { from, to } = item;
  // Only datagrams get lost in a cut, because the link holds stream packets back. Check on arrival: a datagram survives a
  // cut that heals in time.
  const isCut = connection === null && draft.links[positionOf(draft.was, from)]?.[position]?.cut === true;
  const socket = connection === null || !isRunning(process) ? undefined : process.sockets.get(connection);
  // A datagram that the network loses also stays in the agenda until now, so that the run shows the loss.
  const isTaken = process.status === 'up' && !item.isDoomed && !isCut && (connection === null || socket !== undefined);
  if (isTaken) {
    const event = { kind: 'message', from, connection, message } as unknown as ProcessEvent<P>;
    return { type: 'event', position, event };
  }
  // A host answers a message for an unknown connection with a reset. A dead host does not answer.
  if (connection !== null && process.status !== 'dead') {
    const channel = channelAtSender(draft, item, connection);
    if (channel !== null) transmit(draft, to, from, { type: 'close', connection, channel });
  }
  const reason = isCut ? 'cut' : !isRunning(process) ? 'down' : connection === null ? 'dropped' : 'closed';
  return { type: 'lost', process: to, from, message: item.id, sentAt: item.sentAt, content: message, reason };
}

/** The receiver has no socket that names the channel. If the sender has closed its end too, it needs no reset. */
function channelAtSender<P extends ProtocolTypes>(
  draft: Draft<P>,
  item: InFlight<P>,
  connection: NonNullable<Extract<InFlight<P>['parcel'], { type: 'message' }>['connection']>,
): P['channel'] | null {
  const sender = draft.processes[positionOf(draft.was, item.from)];
  return isRunning(sender) ? (sender.sockets.get(connection)?.channel ?? null) : null;
}
