import type { Act } from './act';
import { type AgendaItem, agendaOf, entries, type InFlight } from './agenda';
import { unreachable } from './assert';
import { isByHand, waitUntil, withChoice } from './by-hand';
import {
  changeProcess,
  type Draft,
  draftOf,
  freshId,
  nextInstant,
  ownProcess,
  schedule,
  setLink,
  setProcess,
  setTimer,
  worldOf,
} from './draft';
import { stop } from './effects';
import { boot, type Cast, drain, type Happening, hand } from './happen';
import { type Instant, instant, type MessageId, type ProcessId, requestId, type StepIndex } from './ids';
import { diskWithout } from './losses';
import { putBack, release, transmit, withTail } from './network';
import { ownValue } from './own-value';
import type { Effect, ProtocolTypes } from './protocol';
import type { Step } from './trace';
import { push } from './vector';
import { isRunning, type Link, type Process, positionOf, processOf, type Timer, type World } from './world';

/** Finds a running timer. The name can come from the user, so it can be any text. */
export function runningTimer<P extends ProtocolTypes>(process: Process<P> | undefined, name: string): Timer | null {
  return isRunning(process) ? (ownValue(process.timers, name) ?? null) : null;
}

/** Finds a packet on its way, or one that waits for a cut link. */
export function findInFlight<P extends ProtocolTypes>(world: World<P>, id: MessageId): InFlight<P> | null {
  return inFlight(world).find((item) => item.id === id) ?? null;
}

/** All packets on their way, ordered by arrival. Those that wait for a cut link come last. */
export function inFlight<P extends ProtocolTypes>(world: World<P>): InFlight<P>[] {
  const flying = entries(world.agenda).filter((item): item is InFlight<P> & AgendaItem<P> => item.type === 'arrive');
  return [...flying, ...world.links.flatMap((row) => row.flatMap((link) => link.held))];
}

/** Drains the agenda up to `at`, then carries out the act. Call `refusal` first: this function does not check the act. */
export function carryOut<P extends ProtocolTypes>(
  cast: Cast<P>,
  world: World<P>,
  act: Act<P>,
  at: Instant,
  index: StepIndex,
): Happening<P> {
  const drained = drain(cast, world, at);
  const now = nextInstant(drained.now, at);
  const draft = draftOf(isByHand(world) ? waitUntil(drained, cast.protocol, now) : drained);
  draft.now = now;
  draft.cause = index;
  const { effects, verdict } = apply(cast, draft, act, index);
  const step: Step<P> = { index, at: draft.now, cause: null, occurrence: { type: 'act', act }, effects, verdict };
  return { world: withChoice(worldOf(draft), world.hand, act), step };
}

interface Done<P extends ProtocolTypes> {
  readonly effects: readonly Effect<P>[];
  readonly verdict: Step<P>['verdict'];
}

function apply<P extends ProtocolTypes>(cast: Cast<P>, draft: Draft<P>, act: Act<P>, index: StepIndex): Done<P> {
  const place = 'process' in act ? positionOf(draft.was, act.process) : -1;
  const process = draft.processes[place] as Process<P>;
  if (act.type === 'start' && act.voters) {
    const stable = cast.protocol.diskWithVoters?.(process.disk.stable, act.voters) ?? process.disk.stable;
    changeProcess(draft, place, { disk: { ...process.disk, stable, voters: act.voters } });
  }
  if (act.type === 'start') return { effects: boot(cast, draft, place), verdict: 'handled' };
  if (act.type === 'request') return request(cast, draft, place, process, act, index);
  if (act.type !== 'byHand') change(cast, draft, place, process, act);
  return { effects: [], verdict: 'handled' };
}

/** Carries out an act to which no process reacts in the same step. */
function change<P extends ProtocolTypes>(
  cast: Cast<P>,
  draft: Draft<P>,
  place: number,
  process: Process<P>,
  act: Exclude<Act<P>, { readonly type: 'start' | 'request' | 'byHand' }>,
): void {
  switch (act.type) {
    case 'crash':
      if (isRunning(process)) stop(draft, place, process, 'down');
      return;
    case 'die':
      return die(draft, place, process);
    case 'pause':
      return changeProcess(draft, place, { status: 'paused' });
    case 'resume':
      return resume(draft, place, process);
    case 'wipe':
      return replaceDisk(draft, place, process, cast.protocol.emptyStable(cast.setup.config));
    case 'forget':
      return replaceDisk(draft, place, process, diskWithout(cast.protocol, process.disk.stable, act));
    case 'partition':
      return partition(draft, act);
    case 'cut':
      cut(draft, positionOf(draft.was, act.from), positionOf(draft.was, act.to));
      if (act.bothWays) cut(draft, positionOf(draft.was, act.to), positionOf(draft.was, act.from));
      return;
    case 'heal':
      return heal(draft, act.who);
    case 'drop':
    case 'duplicate':
    case 'deliverNow':
    case 'delay':
      return tamper(draft, act, findInFlight(draft.was, act.message));
    case 'latency':
      return changeLink(draft, act.from, act.to, { latency: act.range });
    case 'loss':
      return changeLink(draft, act.from, act.to, { loss: act.share });
    case 'slowLink':
      return changeLink(draft, act.from, act.to, { slowness: act.factor });
    case 'slowDisk':
      return changeProcess(draft, place, { disk: { ...process.disk, slowness: act.factor } });
    case 'skew':
      return changeProcess(draft, place, { skew: act.factor });
    case 'timer':
      return moveTimer(draft, place, process, act);
    default:
      return unreachable(act);
  }
}

function die<P extends ProtocolTypes>(draft: Draft<P>, place: number, process: Process<P>): void {
  if (isRunning(process)) stop(draft, place, process, 'dead');
  else setProcess(draft, place, { ...process, status: 'dead' });
  // Its last packets are lost too. A live host would have sent them again.
  draft.agenda = agendaOf(entries(draft.agenda).filter((item) => item.type !== 'arrive' || item.from !== process.id));
  draft.links[place]?.forEach((link, to) => {
    if (link.held.length + link.streams.length > 0) setLink(draft, place, to, { ...link, held: [], streams: [] });
  });
}

function resume<P extends ProtocolTypes>(draft: Draft<P>, place: number, process: Process<P>): void {
  if (process.status !== 'paused') return;
  changeProcess(draft, place, { status: 'up', waiting: [] });
  for (const item of process.waiting) {
    // Keep the ids, or no timer finds its entry. Messages come first: a program reads its socket before it reports a timeout.
    const hasRunOut = item.type === 'timer' || item.type === 'dialTimeout';
    const at = instant(draft.now + (hasRunOut ? 1 : 0));
    draft.agenda = agendaOf([...entries(draft.agenda), { ...item, at }]);
  }
}

/** A wiped server no longer has the writes that it acked. If it votes again, a committed write can be lost. */
function replaceDisk<P extends ProtocolTypes>(
  draft: Draft<P>,
  place: number,
  process: Process<P>,
  stable: P['stable'],
): void {
  if (isRunning(process)) stop(draft, place, process, 'down');
  const down = draft.processes[place] as Process<P>;
  setProcess(draft, place, {
    ...down,
    earlier: null,
    disk: { ...down.disk, stable, writing: null, next: null },
  });
}

/** The old agenda entry becomes stale. The new one names this act as its cause. */
function moveTimer<P extends ProtocolTypes>(
  draft: Draft<P>,
  place: number,
  process: Process<P>,
  { timer: name, after }: Extract<Act<P>, { type: 'timer' }>,
): void {
  const timer = runningTimer(process, name);
  if (timer === null || !isRunning(process)) return;
  const due = instant(draft.now + after);
  const entry = schedule(draft, {
    ...{ at: due, id: freshId(draft), cause: draft.cause },
    ...{ type: 'timer', process: process.id, timer: name },
  });
  setTimer(draft, place, process, name, { ...timer, due, entry, entryAt: due });
}

function partition<P extends ProtocolTypes>(
  draft: Draft<P>,
  { groups, heals }: Extract<Act<P>, { type: 'partition' }>,
): void {
  const groupOf = (process: Process<P>): number =>
    groups.findIndex((group) => group.includes(locationOf(draft, process)));
  draft.processes.forEach((a, i) => {
    draft.processes.forEach((b, j) => {
      if (groupOf(a) !== groupOf(b)) cut(draft, i, j);
      else if (heals && draft.links[i]?.[j]?.cut === true) release(draft, i, j);
    });
  });
}

/** The acts before the start of a late process do not know it. They would cut it off from all others, and never heal that. */
function locationOf<P extends ProtocolTypes>({ was }: Draft<P>, { id, incarnation }: Process<P>): ProcessId {
  return incarnation > 0 ? id : (was.setup.processes[positionOf(was, id)]?.waitsBeside ?? id);
}

function cut<P extends ProtocolTypes>(draft: Draft<P>, i: number, j: number): void {
  const link = draft.links[i]?.[j];
  if (link === undefined || link.cut) return;
  const [from, to] = [draft.processes[i]?.id, draft.processes[j]?.id];
  const isCaught = (item: AgendaItem<P>): item is InFlight<P> & AgendaItem<P> =>
    item.type === 'arrive' && item.from === from && item.to === to && !isDatagram(item);
  // Hold what is in flight too, or a stream would deliver messages across the cut. `arriveMessage` decides on datagrams.
  const all = entries(draft.agenda);
  const held = all.filter(isCaught);
  if (held.length > 0) draft.agenda = agendaOf(all.filter((item) => !isCaught(item)));
  setLink(draft, i, j, { ...link, cut: true, held });
}

const isDatagram = <P extends ProtocolTypes>(item: InFlight<P>): boolean =>
  item.parcel.type === 'message' && item.parcel.connection === null;

function heal<P extends ProtocolTypes>(draft: Draft<P>, who: readonly ProcessId[]): void {
  const isMeant = (a: ProcessId, b: ProcessId): boolean =>
    who.length < 2 ? who.length === 0 || who.includes(a) || who.includes(b) : who.includes(a) && who.includes(b);
  draft.processes.forEach((a, i) => {
    draft.processes.forEach((b, j) => {
      if (draft.links[i]?.[j]?.cut === true && isMeant(locationOf(draft, a), locationOf(draft, b)))
        release(draft, i, j);
    });
  });
}

type Tampering<P extends ProtocolTypes> = Extract<Act<P>, { message: MessageId }>;

function tamper<P extends ProtocolTypes>(draft: Draft<P>, act: Tampering<P>, item: InFlight<P> | null): void {
  // `drain` can have removed the packet since `refusal` found it, for example a dial to a stopped process.
  if (item === null) return;
  switch (act.type) {
    case 'drop':
      return drop(draft, item);
    case 'duplicate':
      putBack(draft, { ...item, id: freshId(draft), at: instant(item.at + 1) });
      return;
    case 'deliverNow':
      // Deliver earlier packets of the same stream too, because a stream stays in order.
      return reschedule(
        draft,
        item,
        (other) => other.id <= item.id,
        () => draft.now,
      );
    case 'delay':
      return reschedule(
        draft,
        item,
        (other) => other.id >= item.id,
        (other) => instant(Math.max(other.at, item.at + act.by)),
      );
    default:
      return unreachable(act);
  }
}

/** A dropped datagram is gone. A stream cannot continue without one of its packets, so both ends close it. */
function drop<P extends ProtocolTypes>(draft: Draft<P>, item: InFlight<P>): void {
  const { parcel, from, to } = item;
  if (parcel.type === 'message' && parcel.connection === null) return discard(draft, (other) => other.id === item.id);
  const { connection } = parcel;
  discard(draft, (other) => other.parcel.connection === connection);
  for (const [end, peer] of [
    [from, to],
    [to, from],
  ] as const) {
    const process = processOf({ ...draft.was, processes: draft.processes }, end);
    const socket = isRunning(process) ? process.sockets.get(connection as NonNullable<typeof connection>) : undefined;
    if (socket !== undefined)
      transmit(draft, peer, end, {
        type: 'close',
        connection: connection as NonNullable<typeof connection>,
        channel: socket.channel,
      });
  }
}

function discard<P extends ProtocolTypes>(draft: Draft<P>, isMeant: (item: InFlight<P>) => boolean): void {
  draft.agenda = agendaOf(entries(draft.agenda).filter((item) => item.type !== 'arrive' || !isMeant(item)));
  draft.links.forEach((row, i) => {
    row.forEach((link, j) => {
      if (link.held.some(isMeant)) setLink(draft, i, j, { ...link, held: link.held.filter((item) => !isMeant(item)) });
    });
  });
}

function reschedule<P extends ProtocolTypes>(
  draft: Draft<P>,
  item: InFlight<P>,
  isMeant: (other: InFlight<P>) => boolean,
  when: (other: InFlight<P>) => Instant,
): void {
  const { connection } = item.parcel;
  const onSameStream = (other: InFlight<P>): boolean =>
    other.id === item.id || (connection !== null && other.from === item.from && other.parcel.connection === connection);
  const moved: InFlight<P>[] = [];
  draft.agenda = agendaOf(
    entries(draft.agenda).filter((other) => {
      const isMoved = other.type === 'arrive' && onSameStream(other) && isMeant(other);
      if (isMoved) moved.push(other);
      return !isMoved;
    }),
  );
  let latest = 0;
  for (const other of moved) {
    // A stream stays in order: a commit must not overtake its proposal.
    const at = instant(Math.max(when(other), latest + 1));
    putBack(draft, { ...other, at });
    latest = at;
  }
  const [i, j] = [positionOf(draft.was, item.from), positionOf(draft.was, item.to)];
  const link = draft.links[i]?.[j];
  if (link === undefined || connection === null) return;
  const before = link.streams.find((tail) => tail.connection === connection)?.arrives ?? 0;
  // `transmit` reads this time, so that packets sent later do not overtake these.
  const streams = withTail(link.streams, connection, instant(Math.max(before, latest)), draft.now);
  setLink(draft, i, j, { ...link, streams });
}

function changeLink<P extends ProtocolTypes>(
  draft: Draft<P>,
  from: ProcessId,
  to: ProcessId,
  change: Partial<Link<P>>,
): void {
  for (const [a, b] of [
    [from, to],
    [to, from],
  ] as const) {
    const [i, j] = [positionOf(draft.was, a), positionOf(draft.was, b)];
    const link = draft.links[i]?.[j];
    if (link !== undefined) setLink(draft, i, j, { ...link, ...change });
  }
}

/** Sends a client request. If the server is down, the client never gets an answer. */
function request<P extends ProtocolTypes>(
  cast: Cast<P>,
  draft: Draft<P>,
  place: number,
  process: Process<P>,
  act: Extract<Act<P>, { type: 'request' }>,
  index: StepIndex,
): Done<P> {
  const id = requestId(draft.requests.length);
  const isUp = isRunning(process);
  const outcome = isUp ? null : ({ type: 'lost', at: draft.now, step: index } as const);
  draft.requests = push(draft.requests, {
    id,
    target: act.process,
    request: act.request,
    at: draft.now,
    step: index,
    outcome,
  });
  if (!isUp) return { effects: [], verdict: 'lost' };
  // Add it before the process reacts: an answer in this step removes it. Otherwise it would stay unanswered forever.
  ownProcess(draft, place, process).pending = [...process.pending, id];
  const event = { kind: 'request', id, request: act.request, at: draft.now } as const;
  if (process.status === 'up') return hand(cast, draft, place, event);
  const { id: target, incarnation } = process;
  schedule(draft, {
    ...{ at: draft.now, id: freshId(draft), cause: draft.cause },
    ...{ type: 'event', process: target, incarnation, event },
  });
  return { effects: [], verdict: 'handled' };
}
