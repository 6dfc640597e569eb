import { isShipped } from '../../../../engine/kernel/code';
import { toArray } from '../../../../engine/kernel/vector';
import { isWrite } from '../../model/commands';
import { type Entry, entryAt, type Log, type Position, termAt } from '../../model/log';
import type { Event } from './event';

/**
 * The last write of an older term that a leader commits with its entry at `index`. The reader cares more about it than about an empty
 * entry. Earlier leaders have committed up to `known`, but this one need not have heard of that.
 */
export function inheritedWrite(
  event: Event,
  log: Log,
  { known, index }: { readonly known: number; readonly index: number },
): (Entry & Position) | null {
  // With a rule off, an earlier leader can have committed another entry at the same index.
  const heard = isShipped(event.past.setup) ? heardBeforeFault(event, known) : known;
  for (let older = index - 1; older > heard; older--) {
    const entry = entryAt(log, older);
    if (entry && isWrite(entry.command) && entry.term !== termAt(log, index)) return { ...entry, index: older };
  }
  return null;
}

/** How much the new leader knew to be committed at the last fault after the commit of `known`. The reader has feared for the rest. */
function heardBeforeFault({ past, step, actor }: Event, known: number): number {
  const commits = toArray(past.milestones).filter((each) => each.milestone === 'committed' && each.step < step.index);
  const since = commits.find(({ facts }) => facts.index === known)?.step ?? step.index;
  const fault = toArray(past.interventions).findLast(
    (each) => since < each.step && each.step < step.index && each.act.type !== 'request',
  );
  return commits
    .filter((each) => each.process === actor && each.step < (fault?.step ?? step.index))
    .reduce((most, { facts }) => Math.max(most, Number(facts.index)), 0);
}
