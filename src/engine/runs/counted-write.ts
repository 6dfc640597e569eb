import type { ProtocolEntry } from '../contract/entry';
import type { WriteMeasure } from '../contract/write-measure';
import { assert } from '../kernel/assert';
import type { StepIndex } from '../kernel/ids';
import { begin, extend } from '../kernel/run';
import { last, slice } from '../kernel/vector';
import { isRunning } from '../kernel/world';
import { type CountedCost, costOf } from '../story/write-cost';
import type { AnyTrace } from './any-trace';
import { runLine } from './command-line';

/** A protocol that says how to count what a write costs. */
export interface Measured {
  readonly entry: ProtocolEntry;
  readonly measure: WriteMeasure;
}

/** A run with one write. */
export interface CountedWrite extends CountedCost {
  readonly trace: AnyTrace;
  /** The step of the write. */
  readonly step: StepIndex;
}

/** All messages take the same time. Otherwise an answer could wait for a slow message and not for the longest path. */
const timing = { latency: '5ms', disk: '1ms' };
const stepsInPart = 16;

/** Runs one write in a cluster of this size and counts its costs, in parts, so that the page can respond in between. */
export function* countWrite({ entry, measure }: Measured, size: number): Generator<void, CountedWrite> {
  const { fields, ready, write } = measure;
  const setup = entry.dialect.readSetup({ timing, ...fields, [measure.size]: String(size) });
  assert(setup.ok, 'the measured setup is valid');
  const idle = yield* settle(begin(entry.protocol, setup.value), entry, ready);
  const written = runLine(write, entry, idle, idle.head.world.now);
  assert(written.type === 'done', 'the measured write is possible');
  const trace = yield* settle(written.trace, entry, null);
  const request = last(trace.head.world.requests);
  const cost = request && costOf(trace, request, measure);
  assert(request !== undefined && cost != null, 'without a fault, a write has an answer');
  return { ...cost, trace, step: request.step };
}

/** Runs until all servers are up, the milestone is reached, and only heartbeats are in flight. */
function* settle(trace: AnyTrace, { dialect }: ProtocolEntry, milestone: string | null): Generator<void, AnyTrace> {
  let run = trace;
  const isReady = ({ head, milestones }: AnyTrace): boolean =>
    head.world.processes.every(isRunning) &&
    (milestone === null || [...slice(milestones)].some((reached) => reached.milestone === milestone));
  while (!isReady(run) || !dialect.isSettled(run)) {
    const next = extend(run);
    assert(next !== null, 'a run without faults comes to rest');
    run = next;
    if (run.steps.length % stepsInPart === 0) yield;
  }
  return run;
}
