import { recipeOf } from '../../../engine/checker/check';
import { whenDecided } from '../../../engine/checker/decided';
import { finished } from '../../../engine/checker/search';
import type { Model } from '../../../engine/contract/model';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import type { Trace } from '../../../engine/kernel/trace';
import { toArray } from '../../../engine/kernel/vector';

const limits = { states: 1_000_000, bytes: 500_000_000, walks: 0 };

/** What the checker says about the moment at which a run was decided. */
export function decisionOf(models: readonly Model[], trace: Trace<ProtocolTypes>) {
  const model = models.find(({ protocol }) => protocol.id === trace.setup.protocol);
  const decided = model && finished(whenDecided(model, recipeOf(trace), limits));
  if (decided?.type !== 'decided') throw new Error(`The run is not decided: ${decided?.type}`);
  return decided;
}

/** The step in which the second disk gets something. Of three voters, a majority has it then. */
export function secondCopy<P extends ProtocolTypes>(trace: Trace<P>, hasIt: (stable: P['stable']) => boolean) {
  const holders = new Set<number>();
  return toArray(trace.steps).find(({ occurrence }) => {
    if (occurrence.type === 'event' && occurrence.event.kind === 'synced' && hasIt(occurrence.event.stable))
      holders.add(occurrence.process);
    return holders.size === 2;
  })?.index;
}
