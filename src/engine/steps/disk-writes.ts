// What links a step to the disk write that it begins.
import { hasEntry } from '../kernel/agenda';
import type { StepIndex } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { actorOf } from '../kernel/run';
import type { Step } from '../kernel/trace';
import { isRunning, processOf, type Running, type Write } from '../kernel/world';
import type { Worlds } from '../messages/step-context';
import { changesBetween, type ProcessState } from './process-state';
import type { AnnotatedRun } from './reported-run';

/** If the step finishes a disk write: the step that has begun it. */
export function causeOfWrite(worlds: Worlds<ProtocolTypes>, step: Step<ProtocolTypes>): StepIndex | null {
  const { occurrence } = step;
  if (occurrence.type !== 'event' || occurrence.event.kind !== 'synced') return null;
  const before = worlds(step.index - 1);
  // The step's own cause can be too early, because a write that has waited for another inherits the cause of that one.
  const cause = processOf(before, occurrence.process)?.disk.writing?.cause ?? step.cause;
  if (cause === step.cause) return cause;
  // A process that was paused hears of its write late, when the disk can be busy with another.
  const isHeardLate = hasEntry(
    before.agenda,
    (item) => item.type === 'event' && item.process === occurrence.process && item.event.kind === 'synced',
  );
  return isHeardLate ? step.cause : cause;
}

/**
 * If the step begins a disk write: the names of the variables that the write changes if nothing else happens first.
 * Few rows depend on them, so they are computed on demand.
 */
export function variablesOfWrite(
  run: AnnotatedRun,
  worlds: Worlds<ProtocolTypes>,
  step: Step<ProtocolTypes>,
): (() => readonly string[]) | null {
  const id = actorOf(step);
  if (id === null || !step.effects.some(({ type }) => type === 'persist')) return null;
  const process = processOf(worlds(step.index), id);
  if (!isRunning(process) || process.disk.writing === null) return null;
  const { writing, next } = process.disk;
  return () => {
    const before = next === null ? process : afterWrite(run, process, writing, step);
    const after = afterWrite(run, before, next ?? writing, step);
    const stateOf = (each: Running<ProtocolTypes>): ProcessState => ({
      variables: run.annotator?.variables?.(each, run.trace.setup) ?? {},
      log: null,
      lastCommitted: 0,
    });
    return changesBetween(stateOf(before), stateOf(after)).variables.map(({ name }) => name);
  };
}

function afterWrite(
  { trace }: AnnotatedRun,
  process: Running<ProtocolTypes>,
  { stable }: Write<ProtocolTypes>,
  { at }: Step<ProtocolTypes>,
): Running<ProtocolTypes> {
  // A rule of the user must not run for an event that nobody has rehearsed, because it could hang.
  const [state] = trace.setup.code
    ? [process.state]
    : trace.protocol.step(process.state, { kind: 'synced', stable }, at);
  return { ...process, state, disk: { ...process.disk, stable } };
}
