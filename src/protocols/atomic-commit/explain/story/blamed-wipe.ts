import type { ProcessId, StepIndex } from '../../../../engine/kernel/ids';
import type { Violation } from '../../../../engine/kernel/protocol';
import { actorOf } from '../../../../engine/kernel/run';
import { at, slice, toArray } from '../../../../engine/kernel/vector';
import type { CommitPast, Course } from './course';

export type BrokenProperty = Violation & { readonly step: StepIndex };

interface Wipe {
  readonly process: ProcessId;
  readonly step: StepIndex;
}

/** The process whose erased disk has broken a property. Null if no erased disk can have done that. */
export function blamedWipe(past: CommitPast, course: Course, broken: BrokenProperty): ProcessId | null {
  const wipes = toArray(past.interventions).flatMap(({ act, step }) =>
    act.type === 'wipe' && step <= broken.step ? { process: act.process, step } : [],
  );
  if (wipes.length === 0) return null;
  const found =
    broken.invariant === 'sum-of-accounts'
      ? wipes.findLast((each) => hadMoney(past, each, wipes))
      : behindDecision(past, course, broken, wipes);
  return found?.process ?? null;
}

/** Whether a participant had voted for a transfer that commits. The coordinator has no account, and does not vote. */
function hadMoney({ milestones }: CommitPast, wipe: Wipe, wipes: readonly Wipe[]): boolean {
  const since = wipes.findLast(({ process, step }) => process === wipe.process && step < wipe.step)?.step ?? -1;
  const all = toArray(milestones);
  const commits = all.flatMap(({ milestone, facts }) => (milestone === 'committed' ? [facts.tx] : []));
  return all.some(
    ({ milestone, process, step, facts }) =>
      milestone === 'voted' &&
      process === wipe.process &&
      since < step &&
      step < wipe.step &&
      commits.includes(facts.tx),
  );
}

/** An empty disk changes a decision only if it had a record of the transaction, and its process has run since. */
function behindDecision(past: CommitPast, course: Course, broken: BrokenProperty, wipes: readonly Wipe[]): Wipe | null {
  const stepsOf = (process: ProcessId, from: number, to: number) =>
    [...slice(past.steps, from, to)].filter((each) => actorOf(each) === process);
  const suspects = wipes.filter(
    ({ process, step }) =>
      stepsOf(process, course.from, step).some(({ effects }) => effects.some(({ type }) => type === 'persist')) &&
      stepsOf(process, step + 1, broken.step + 1).some(({ occurrence }) => occurrence.type === 'event'),
  );
  const opposite = course.milestones.findLast(
    ({ process, step }) => process === broken.facts.other && step < broken.step,
  );
  const causes = [broken.step, opposite?.step ?? null].flatMap((step) => wipeAmongCauses(past, step, suspects) ?? []);
  return causes[0] ?? suspects.at(-1) ?? null;
}

/** Follows the causes of a step back to the nearest step of a process that has run with an empty disk. */
function wipeAmongCauses({ steps }: CommitPast, from: StepIndex | null, wipes: readonly Wipe[]): Wipe | null {
  for (let step = at(steps, from ?? -1); step !== undefined; step = at(steps, step.cause ?? -1)) {
    const [actor, { index }] = [actorOf(step), step];
    const found = wipes.find((each) => each.process === actor && each.step < index);
    if (found !== undefined) return found;
  }
  return null;
}
