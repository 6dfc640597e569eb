import { isByHand } from '../kernel/by-hand';
import type { ProtocolTypes } from '../kernel/protocol';
import { extend } from '../kernel/run';
import type { Trace } from '../kernel/trace';
import type { Dialect } from './dialect';

/** Whether no news comes without another act: only heartbeats remain, or everything waits for the user's choice. */
export const isAtRest = <P extends ProtocolTypes>(trace: Trace<P>, dialect: Pick<Dialect<P>, 'isSettled'>): boolean =>
  isByHand(trace.head.world) ? extend(trace) === null : dialect.isSettled(trace);
