import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { actorOf, isSave, worldAt } from '../../../engine/kernel/run';
import type { Step } from '../../../engine/kernel/trace';
import { slice } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { finishedWrite } from '../../../engine/steps/disk-writes';

/**
 * The positions of the steps whose changes reach the disk in this step. Empty if it ends no write.
 * The cause of the step does not tell, because a queued write inherits it from the write before.
 */
export function stepsOfWrite(trace: AnyTrace, step: Step<ProtocolTypes>): readonly number[] {
  const process = actorOf(step);
  if (process === null || !isSave(step)) return [];
  const causeOf = (save: Step<ProtocolTypes>): number | undefined =>
    finishedWrite((index) => worldAt(trace, index), save)?.cause;
  const newest = causeOf(step);
  if (newest === undefined) return [];
  const isOwn = (each: Step<ProtocolTypes>): boolean => actorOf(each) === process;
  // The write has waited if another one has ended since. Then it holds all that came after that other one.
  const previous = [...slice(trace.steps, newest + 1, step.index)].findLast((each) => isOwn(each) && isSave(each));
  const first = Math.min(newest, ((previous && causeOf(previous)) ?? newest) + 1);
  return [...slice(trace.steps, first, newest + 1)]
    .filter((each) => isOwn(each) && each.effects.some(({ type }) => type === 'persist'))
    .map(({ index }) => index);
}
