import type { Cause } from '../../../../engine/contract/cause';
import type { Place } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { actorOf, arrivalIn } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { at } from '../../../../engine/kernel/vector';
import type { AtomicCommit } from '../../model/state';
import { type CommitPast, choices, rulesIn } from './course';
import { say } from './parts';

/** What a participant of three-phase commit does when it has waited in vain. Only in the book's variant does it decide. */
type Result = 'commit' | 'abort' | 'takesOver' | 'asks';

const resultOfRule: Readonly<Record<string, Result>> = {
  'timeout-commits': 'commit',
  'ready-times-out': 'abort',
  'backup-elected': 'takesOver',
  'asks-to-lead': 'asks',
  'asks-decision': 'asks',
};

/** The cause of what a participant of three-phase commit does in a step, if that is a timeout. */
export function timeoutCause(step: Step<AtomicCommit> | undefined): Cause | undefined {
  const [result, process] = [resultOf(step), step && actorOf(step)];
  if (result === undefined || process === undefined || process === null) return undefined;
  if (result === 'commit' || result === 'abort') {
    const values = { hasPreCommit: result === 'commit' };
    const [long, short] = [say('cause.timeoutWith', values), say('cause.preCommit', values)];
    return { process, lines: [[long, '→', result], [short, '→', result], [long], [short]] };
  }
  const line = [say('cause.timeout'), '→', say('cause.reaction', { result })];
  return { process, lines: [[...line, say('cause.noOutcome')], line, line.slice(0, 1)] };
}

/** The lines for a card whose decision came from its timer, the longest first. */
export function decidedByTimeout(steps: CommitPast['steps'], process: ProcessId): readonly Place['stance'][] {
  const isChoice = (step: Step<AtomicCommit>): boolean => [...rulesIn(step).keys()].some((rule) => choices.has(rule));
  const result = resultOf(lastStepOf(steps, process, isChoice));
  if (result !== 'commit' && result !== 'abort') return [];
  return [[say('cause.timeoutWith', { hasPreCommit: result === 'commit' })], [say('cause.onTimeout')]];
}

/** The same for an undecided card that asks others after a timeout, until the next message arrives. */
export function asksAfterTimeout(steps: CommitPast['steps'], process: ProcessId): readonly Place['stance'][] {
  const result = resultOf(lastStepOf(steps, process, (step) => isTimeout(step) || arrivalIn(step) !== null));
  return result === 'asks' ? [[say('cause.timeoutAsks')], [say('cause.timeout')]] : [];
}

const isTimeout = ({ occurrence }: Step<AtomicCommit>): boolean =>
  occurrence.type === 'event' && occurrence.event.kind === 'timer' && occurrence.event.timer === 'decision';

const resultOf = (step: Step<AtomicCommit> | undefined): Result | undefined =>
  step && isTimeout(step) ? [...rulesIn(step).keys()].flatMap((rule) => resultOfRule[rule] ?? [])[0] : undefined;

/** It looks back only to the start of the process, because a card shows its memory. */
function lastStepOf(
  steps: CommitPast['steps'],
  process: ProcessId,
  isWanted: (step: Step<AtomicCommit>) => boolean,
): Step<AtomicCommit> | undefined {
  for (let index = steps.length - 1; index >= 0; index--) {
    const step = at(steps, index);
    if (step === undefined || actorOf(step) !== process) continue;
    if (step.occurrence.type === 'act' && step.occurrence.act.type === 'start') return undefined;
    if (isWanted(step)) return step;
  }
  return undefined;
}
