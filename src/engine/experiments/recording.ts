import type { ProtocolEntry } from '../contract/entry';
import { assert } from '../kernel/assert';
import { type Instant, instant } from '../kernel/ids';
import { runLimits } from '../kernel/limits';
import { begin, extend } from '../kernel/run';
import type { AnyTrace } from '../runs/any-trace';
import { asRead } from '../runs/front-matter-text';
import { runToRest } from '../runs/run-to-rest';
import type { Work } from '../runs/work';
import { execute } from '../scenario/execute';
import { writeDuration } from '../scenario/quantities';
import { type ClusterReading, readCluster } from '../scenario/read-cluster';
import type { Fields } from './chart-spec';

/**
 * A scenario that runs while it is written. So a line can depend on what has happened, such as who leads, and a wait
 * can have its own time limit. Running the lines again gives the same trace.
 */
export interface Recording {
  readonly entry: ProtocolEntry;
  readonly readCommand: ClusterReading['readCommand'];
  readonly fields: Fields;
  readonly lines: readonly string[];
  readonly trace: AnyTrace;
  /** At or after its last step. */
  readonly clock: Instant;
}

const stepsInPart = 16;

export function startRecording(front: Fields, entries: readonly ProtocolEntry[]): Recording {
  const fields = asRead(front);
  const read = readCluster(fields, entries, { file: 'experiment', line: 1, column: 1 });
  assert(read.ok, 'the setup of an experiment is valid');
  const { entry, setup, readCommand } = read.value;
  const trace = begin(entry.protocol, setup);
  return { entry, readCommand, fields, lines: [], trace, clock: trace.head.world.now };
}

/** Adds commands that are possible and take few steps. */
export function withLines(recording: Recording, ...lines: readonly string[]): Recording {
  let { trace, clock } = recording;
  for (const line of lines) {
    const read = recording.readCommand(line);
    const result = read.ok && read.command !== null ? execute(trace, read.command, recording.entry, clock) : null;
    assert(result !== null && !('problem' in result.outcome), `an experiment can run "${line}"`);
    ({ trace, clock } = result);
  }
  return { ...recording, lines: [...recording.lines, ...lines], trace, clock };
}

/** Adds `run SPAN`. */
export function* runFor(recording: Recording, micros: number): Work<Recording> {
  return (yield* runUntil(recording, micros, () => false)).recording;
}

export interface Waited {
  readonly recording: Recording;
  readonly isReached: boolean;
}

/** Adds `run SPAN`, for the whole milliseconds that the goal takes, or else for the limit. */
export function* runUntil(
  start: Recording,
  limitMicros: number,
  isGoal: (trace: AnyTrace, nextAt: Instant) => boolean,
): Work<Waited> {
  let { trace } = start;
  let span = limitMicros;
  let isReached = false;
  for (;;) {
    const next = isFull(trace) ? null : extend(trace, instant(start.clock + span));
    if (!isReached && isGoal(trace, next?.head.world.now ?? instant(start.clock + span))) {
      isReached = true;
      span = Math.min(span, wholeMs(trace.head.world.now - start.clock));
      continue;
    }
    if (next === null) break;
    trace = next;
    if (trace.steps.length % stepsInPart === 0) yield;
  }
  if (isFull(trace)) span = Math.max(1, trace.head.world.now - start.clock);
  const lines = [...start.lines, `run ${writeDuration(span)}`];
  return { recording: { ...start, lines, trace, clock: instant(start.clock + span) }, isReached };
}

/** Adds `run settled`. If the cluster does not settle within the limit, it adds `run SPAN` instead. */
export function* runSettled(start: Recording, limitMicros: number): Work<Waited> {
  const rules = { mostSteps, until: instant(start.clock + limitMicros) };
  const { trace, reason } = yield* runToRest(start.trace, start.entry, rules);
  if (reason !== 'atRest') return { recording: yield* runFor(start, limitMicros), isReached: false };
  const clock = instant(Math.max(start.clock, trace.head.world.now));
  return { recording: { ...start, lines: [...start.lines, 'run settled'], trace, clock }, isReached: true };
}

/** The number of the last act, as `opens` counts it. */
export const lastAct = ({ trace }: Recording): number => trace.interventions.length;

const wholeMs = (micros: number): number => 1000 * Math.max(1, Math.ceil(micros / 1000));

/** It leaves room for a few acts, because a scenario refuses them at the limit. */
const mostSteps = runLimits.steps - 1000;
const isFull = ({ steps }: AnyTrace): boolean => steps.length >= mostSteps;
