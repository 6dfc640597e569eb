import type { Act } from '../kernel/act';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Timing } from '../kernel/world';
import { isHoldBack } from './crash-point';

/** A `failure` stops a process or cuts a link. A `disturbance` loses, repeats or slows something while all still run. */
export type Fault = 'failure' | 'disturbance';

/** Null if an act makes nothing worse than the setup has it: a request, a repair, or a choice of what comes next. */
export function faultOf(act: Act<ProtocolTypes>, timing: Timing): Fault | null {
  const disturbsIf = (isWorse: boolean): Fault | null => (isWorse ? 'disturbance' : null);
  switch (act.type) {
    case 'crash':
    case 'die':
    case 'pause':
    case 'wipe':
    case 'forget':
    case 'partition':
    case 'cut':
      return 'failure';
    case 'drop':
    case 'duplicate':
    case 'delay':
      return disturbsIf(!isHoldBack(act));
    case 'latency':
      return disturbsIf(act.range[0] > timing.latency[0] || act.range[1] > timing.latency[1]);
    case 'loss':
      return disturbsIf(act.share > (timing.loss ?? 0));
    case 'slowLink':
    case 'slowDisk':
      return disturbsIf(act.factor > 1);
    case 'skew':
      return disturbsIf(act.factor !== 1);
    case 'start':
    case 'resume':
    case 'heal':
    case 'request':
    case 'timer':
    case 'deliverNow':
    case 'byHand':
      return null;
  }
}

export const isFault = (act: Act<ProtocolTypes>, timing: Timing): boolean => faultOf(act, timing) !== null;
