import { breaksAssumptions } from './act';
import type { ProtocolTypes } from './protocol';
import type { Trace } from './trace';
import { slice } from './vector';

/**
 * Whether an act of the run has taken something from a disk, or has forced a list of voters. From then on, no prediction and no
 * reason holds that rests on intact disks or on majorities that meet. It reads only the acts, and not the steps.
 */
export function isOutsideAssumptions<P extends ProtocolTypes>(trace: Pick<Trace<P>, 'interventions'>): boolean {
  for (const { act } of slice(trace.interventions)) if (breaksAssumptions(act)) return true;
  return false;
}
