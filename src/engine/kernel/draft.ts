import { type AgendaItem, insert } from './agenda';
import { type Instant, instant, type MessageId, messageId, type StepIndex } from './ids';
import type { ProtocolTypes } from './protocol';
import { isRunning, type Link, type Process, type Running, type Timer, type World } from './world';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/**
 * The next world, while a step builds it. The step changes it in place, so a step that sends to fifty peers copies each
 * array once. No other code ever sees a draft.
 */
export interface Draft<P extends ProtocolTypes> {
  now: Instant;
  nextId: number;
  agenda: World<P>['agenda'];
  processes: readonly Process<P>[];
  links: readonly (readonly Link<P>[])[];
  requests: World<P>['requests'];
  /** The step that caused the new agenda entries. */
  cause: StepIndex | null;
  /** The world before this step. Processes never change their position, so `positionOf` can use it. */
  readonly was: World<P>;
  /** The sender whose links this step has copied last, or -1. */
  copiedRow: number;
  /** This step has already copied this process, so it can change it in place. */
  copiedProcess: Process<P> | null;
}

export const draftOf = <P extends ProtocolTypes>(world: World<P>): Draft<P> => ({
  now: world.now,
  nextId: world.nextId,
  agenda: world.agenda,
  processes: world.processes,
  links: world.links,
  requests: world.requests,
  cause: null,
  was: world,
  copiedRow: -1,
  copiedProcess: null,
});

export const worldOf = <P extends ProtocolTypes>(draft: Draft<P>): World<P> => ({
  setup: draft.was.setup,
  now: draft.now,
  nextId: draft.nextId,
  agenda: draft.agenda,
  processes: draft.processes,
  links: draft.links,
  requests: draft.requests,
});

/** Adds an entry to the agenda. Take its `id` from `freshId` and its `cause` from the draft. */
export function schedule<P extends ProtocolTypes>(draft: Draft<P>, item: AgendaItem<P>): MessageId {
  draft.agenda = insert(draft.agenda, item);
  return item.id;
}

/** Returns the next unused id of the run. */
export const freshId = <P extends ProtocolTypes>(draft: Draft<P>): MessageId => messageId(draft.nextId++);

export function setProcess<P extends ProtocolTypes>(draft: Draft<P>, position: number, process: Process<P>): void {
  // Copy the array once in each step, because the world before it still uses the old one.
  if (draft.processes === draft.was.processes) draft.processes = draft.processes.slice();
  (draft.processes as Process<P>[])[position] = process;
}

/** Returns a copy of a running process that this step can change. Each step copies a process at most once. */
export function ownProcess<P extends ProtocolTypes>(
  draft: Draft<P>,
  position: number,
  process: Running<P>,
): Mutable<Running<P>> {
  if (process === draft.copiedProcess) return process;
  const own = copyOf(process);
  draft.copiedProcess = own;
  setProcess(draft, position, own);
  return own;
}

/** Copies field by field. Every step does this, and a spread takes several times as long. */
const copyOf = <P extends ProtocolTypes>(process: Running<P>): Running<P> => ({
  status: process.status,
  id: process.id,
  kind: process.kind,
  disk: process.disk,
  random: process.random,
  incarnation: process.incarnation,
  earlier: process.earlier,
  skew: process.skew,
  state: process.state,
  timers: process.timers,
  sockets: process.sockets,
  listening: process.listening,
  waiting: process.waiting,
  pending: process.pending,
});

/** Sets a timer, or removes it if `timer` is null. */
export function setTimer<P extends ProtocolTypes>(
  draft: Draft<P>,
  position: number,
  process: Running<P>,
  name: string,
  timer: Timer | null,
): void {
  // A restart keeps the set of timers, and V8 copies many timers faster with a spread. Another set needs a loop: with a
  // spread, it takes ten times as long.
  const isRestart = timer !== null && process.timers[name] !== undefined;
  const timers: Record<string, Timer> = isRestart ? { ...process.timers } : {};
  if (!isRestart)
    for (const other in process.timers) if (other !== name) timers[other] = process.timers[other] as Timer;
  if (timer !== null) timers[name] = timer;
  ownProcess(draft, position, process).timers = timers;
}

/** Changes a process in any status. */
export function changeProcess<P extends ProtocolTypes>(
  draft: Draft<P>,
  position: number,
  part: Partial<Running<P>>,
): void {
  const process = draft.processes[position] as Process<P>;
  if (isRunning(process)) Object.assign(ownProcess(draft, position, process), part);
  else setProcess(draft, position, { ...process, ...part } as Process<P>);
}

export function setLink<P extends ProtocolTypes>(draft: Draft<P>, from: number, to: number, link: Link<P>): void {
  if (draft.links === draft.was.links) draft.links = draft.links.slice();
  const rows = draft.links as (readonly Link<P>[])[];
  const row = rows[from];
  // A step almost always changes the links of one sender only, so remember only the last copied row.
  const own = draft.copiedRow === from ? row : row?.slice();
  draft.copiedRow = from;
  (own as Link<P>[])[to] = link;
  rows[from] = own ?? [];
}

/**
 * The instant of the next step: `at`, or a microsecond after the last step. No two steps share an instant, so one number
 * is a complete position in a run.
 */
export const nextInstant = (now: Instant, at: number): Instant => instant(Math.max(now + 1, at));
