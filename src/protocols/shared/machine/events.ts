import type { EventObject } from 'xstate';
import type { ProcessEvent, ProtocolTypes } from '../../../engine/kernel/protocol';
import { eventName } from '../../../engine/kernel/run';

/** An event with the name by which a chart finds its transition. */
export type ChartEvent<P extends ProtocolTypes> = Named<ProcessEvent<P>>;
type Named<E> = E extends { readonly message: { readonly type: infer T } }
  ? E & { readonly type: T }
  : E extends { readonly timer: infer T }
    ? E & { readonly type: T }
    : E extends { readonly kind: 'synced' | 'request' }
      ? E & { readonly type: E['kind'] }
      : E;
export function chartEvent<P extends ProtocolTypes>(event: ProcessEvent<P>): ChartEvent<P> {
  return named(event) as unknown as ChartEvent<P>;
}

/** Field by field for frequent events: a spread takes several times as long. */
function named<P extends ProtocolTypes>(event: ProcessEvent<P>): EventObject {
  const { kind } = event;
  if (kind === 'message') {
    const { from, connection, message } = event;
    return { type: message.type, kind, from, connection, message } as EventObject;
  }
  if (kind === 'synced') return { type: kind, kind, stable: event.stable } as EventObject;
  if (kind === 'timer') return { type: event.timer, kind, timer: event.timer } as EventObject;
  return { ...event, type: eventName(event) };
}
