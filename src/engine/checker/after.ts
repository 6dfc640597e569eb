import type { Act } from '../kernel/act';
import type { Instant } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { intervene } from '../kernel/run';
import type { Trace } from '../kernel/trace';

/** The run after an act. An act that is not possible changes nothing. */
export function after<P extends ProtocolTypes>(trace: Trace<P>, act: Act<P>, when?: Instant): Trace<P> {
  const done = intervene(trace, act, when);
  return done.ok ? done.trace : trace;
}
