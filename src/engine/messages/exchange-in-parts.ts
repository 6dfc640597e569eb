import type { Annotator } from '../contract/annotator';
import type { Portrait } from '../contract/describe';
import type { ProtocolTypes } from '../kernel/protocol';
import { frameInterval } from '../kernel/run';
import type { Trace } from '../kernel/trace';
import { exchangeOf } from './exchange';
import type { Exchange } from './exchange-types';

/** Reads the first `length` steps in parts, so that the page can respond in between. */
export function* exchangeInParts<P extends ProtocolTypes>(
  trace: Trace<P>,
  portrait: Portrait<P>,
  annotator: Annotator<P> | undefined,
  length: number,
): Generator<void, Exchange> {
  for (let read = frameInterval; read < length; read += frameInterval) {
    exchangeOf(trace, portrait, annotator, read);
    yield;
  }
  return exchangeOf(trace, portrait, annotator, length);
}
