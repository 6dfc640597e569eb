import type { WriteMeasure } from '../contract/write-measure';
import type { MessageId, ProcessId, StepIndex } from '../kernel/ids';
import { inFlight } from '../kernel/intervene';
import type { ProtocolTypes } from '../kernel/protocol';
import { actorOf, worldAt } from '../kernel/run';
import type { Trace } from '../kernel/trace';
import { at, slice } from '../kernel/vector';
import type { ClientRequest } from '../kernel/world';

/** What one write costs. */
export interface WriteCost {
  /** The messages between processes, as the papers count them. Acknowledgements of the result are not among them. */
  readonly messages: number;
  /** How many messages pass one after the other until the client has its answer. */
  readonly delays: number;
  /** How many disks have the write for sure when its answer leaves. */
  readonly disks: number;
}

export interface CountedCost extends WriteCost {
  /** The ids of its messages, so that a picture can point at them. */
  readonly counted: readonly MessageId[];
  /** The processes that the delays lead through, from the one that gets the request to the one that answers. */
  readonly path: readonly ProcessId[];
}

/** In microseconds. A process that sends its messages in separate steps waits less than this between them. */
const shortestPause = 1000;

/** Counts what a request has caused. Null if it has no answer. */
export function costOf<P extends ProtocolTypes>(
  trace: Trace<P>,
  { step: from, outcome }: ClientRequest<P>,
  { writes, isByClient, tellsResult, isOn }: WriteMeasure<P>,
): CountedCost | null {
  const hops = hopsFrom(trace, from);
  const needed = outcome?.type === 'answered' ? hops.get(outcome.step) : undefined;
  if (needed === undefined || !outcome) return null;
  const actorAt = (index: StepIndex): ProcessId | null => {
    const step = at(trace.steps, index);
    return step === undefined ? null : actorOf(step);
  };
  const sent = [...hops].flatMap(([index, hop]) => {
    // In the last hop, only what arrives at the one who answers was needed.
    const isCounted = (to: ProcessId): boolean =>
      tellsResult ? hop <= needed : hop + 1 < needed || (hop + 1 === needed && to === actorAt(outcome.step));
    // A process can also send a message to itself.
    return inFlight(worldAt(trace, index)).filter(
      ({ cause, parcel, to }) => cause === index && parcel.type === 'message' && to !== actorAt(index) && isCounted(to),
    );
  });
  // Gray and Lamport let a participant begin a transaction, so nobody asks that one for its vote.
  const unasked = writes === 'transaction' && !isByClient ? 1 : 0;
  const counted = sent
    .map(({ id }) => id)
    .sort((a, b) => a - b)
    .slice(unasked);
  // The request and the answer of a client that is not a process of the run.
  const outside = isByClient ? 0 : 2;
  return {
    ...{ messages: counted.length, counted, delays: needed + outside },
    path: pathTo(trace, from, outcome.step),
    disks: disksBefore(trace, from, outcome.step, isOn),
  };
}

/**
 * The steps that a step has caused, with the number of messages on the way there. Heartbeats and retries are not among them,
 * because they wait for a timer.
 */
function hopsFrom<P extends ProtocolTypes>({ steps }: Trace<P>, from: StepIndex): ReadonlyMap<StepIndex, number> {
  const hops = new Map([[from, 0]]);
  for (const { index, at: now, cause, occurrence } of slice(steps, from + 1)) {
    const before = cause === null ? undefined : hops.get(cause);
    if (cause === null || before === undefined || occurrence.type !== 'event') continue;
    const { kind } = occurrence.event;
    const hasWaited = kind === 'timer' && now - (at(steps, cause)?.at ?? 0) >= shortestPause;
    if (!hasWaited) hops.set(index, before + (kind === 'message' ? 1 : 0));
  }
  return hops;
}

/** The processes along the causes of a step, with one entry for each message between them. */
function pathTo<P extends ProtocolTypes>(trace: Trace<P>, from: StepIndex, index: StepIndex): readonly ProcessId[] {
  const step = at(trace.steps, index);
  const actor = step === undefined ? null : actorOf(step);
  if (actor === null) return [];
  const before = index === from || step?.cause == null ? [] : pathTo(trace, from, step.cause);
  return before.at(-1) === actor ? before : [...before, actor];
}

/** Goes back from the answer through everything that its sender could know, and counts the disks that had the write. */
function disksBefore<P extends ProtocolTypes>(
  { steps }: Trace<P>,
  from: StepIndex,
  answer: StepIndex,
  isOn: WriteMeasure<P>['isOn'],
): number {
  const causes = new Set([answer]);
  const heard = new Set<ProcessId>();
  const disks = new Set<ProcessId>();
  for (const step of [...slice(steps, from, answer + 1)].reverse()) {
    const { index, cause, occurrence } = step;
    const actor = actorOf(step);
    if (actor === null || !(heard.has(actor) || causes.has(index))) continue;
    heard.add(actor);
    if (cause !== null) causes.add(cause);
    if (occurrence.type === 'event' && occurrence.event.kind === 'synced' && isOn(occurrence.event.stable))
      disks.add(actor);
  }
  return disks.size;
}
