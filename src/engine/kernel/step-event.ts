import type { ProtocolTypes } from './protocol';
import type { Step } from './trace';

/** The message that arrives or gets lost in a step. */
export function messageOf<P extends ProtocolTypes>({ occurrence }: Step<P>): P['message'] | null {
  if (occurrence.type === 'lost') return occurrence.content;
  return occurrence.type === 'event' && occurrence.event.kind === 'message' ? occurrence.event.message : null;
}

/** The timer that fires in a step. */
export const timerOf = <P extends ProtocolTypes>({ occurrence }: Step<P>): P['timer'] | null =>
  occurrence.type === 'event' && occurrence.event.kind === 'timer' ? occurrence.event.timer : null;
