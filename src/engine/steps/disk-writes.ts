// What links a step to the disk write that it begins.
import { type DiskWrite, unordered } from '../kernel/agenda';
import type { StepIndex } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { actorOf, isSave } from '../kernel/run';
import type { Step } from '../kernel/trace';
import { currentWrite, isRunning, processOf, type Running, type Write } from '../kernel/world';
import type { Worlds } from '../messages/step-context';
import { changesBetween, type ProcessState } from './process-state';
import type { AnnotatedRun } from './reported-run';

/** The disk write whose end a process learns of in this step, if any. */
export function finishedWrite(
  worlds: Worlds<ProtocolTypes>,
  step: Step<ProtocolTypes>,
): DiskWrite<ProtocolTypes> | undefined {
  const id = actorOf(step);
  if (id === null || !isSave(step)) return undefined;
  const before = worlds(step.index - 1);
  // After a pause, a process first hears of the writes that have ended meanwhile, in their order.
  const [late] = unordered(before.agenda)
    .flatMap((item) => (item.type === 'event' && item.process === id && item.write ? item : []))
    // One that a crash has made stale has another cause.
    .filter(({ cause }) => cause === step.cause)
    .sort((a, b) => a.id - b.id);
  const disk = processOf(before, id)?.disk;
  return late?.write ?? (disk && currentWrite(disk));
}

/**
 * If the step finishes a disk write: the step that has begun it.
 * The step's own cause can be too early, because a write that has waited for another inherits the cause of that one.
 */
export const causeOfWrite = (worlds: Worlds<ProtocolTypes>, step: Step<ProtocolTypes>): StepIndex | null =>
  isSave(step) ? (finishedWrite(worlds, step)?.cause ?? step.cause) : null;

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
