import { at, lowerBound, toArray } from '../../../../engine/kernel/vector';
import { nameIn } from '../../../../engine/kernel/world';
import { about } from '../../../shared/story';
import { claimOf } from './claim';
import { type CommitPast, type Course, courseOf, type Milestone, rulesIn } from './course';
import type { News } from './news';
import { factsOf } from './participant-news';

/** The newest participant that has unlocked its row for an earlier transaction than `course`. */
export function lateDecision(past: CommitPast, course: Course): News | null {
  const first = lowerBound(past.milestones, ({ step }) => step > course.from);
  const reached = toArray(past.milestones, first).findLast(
    (each) =>
      ['committed', 'aborted'].includes(each.milestone) &&
      each.facts.tx !== course.tx &&
      rulesIn(at(past.steps, each.step)).has('lock-released') &&
      wasHeldUp(past, each),
  );
  if (reached === undefined) return null;
  const { process, milestone, facts, step } = reached;
  const { from, balance, reason, source, isProved = false } = factsOf(past, reached);
  const values = {
    name: nameIn(past, process),
    from: from === null ? '' : nameIn(past, from),
    decision: milestone === 'committed' ? 'commit' : 'abort',
    tx: Number(facts.tx),
    balance,
  };
  const why = source === 'presumption' ? { why: reason, isProved } : { isProved: true };
  return { claim: claimOf('late', process, values, { ...why, about: about(process) }), step };
}

/** A queued transfer can begin before the last decision has arrived. That alone is no news. */
function wasHeldUp(past: CommitPast, { process, facts, step }: Milestone): boolean {
  const own = courseOf(past, Number(facts.tx));
  if (own === null) return false;
  return (
    own.milestones.some((each) => each.process === process && each.milestone === 'inDoubt') ||
    toArray(past.interventions).some((each) => each.act.type !== 'request' && own.from < each.step && each.step < step)
  );
}
