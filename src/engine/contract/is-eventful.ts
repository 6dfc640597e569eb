import type { Effect, ProtocolTypes } from '../kernel/protocol';
import type { Step } from '../kernel/trace';
import type { World } from '../kernel/world';
import type { Story } from './story';

/** Whether a step can change what the page tells. Heartbeats and idle timers cannot. */
export function isEventful<P extends ProtocolTypes>(
  step: Step<P>,
  world: World<P>,
  story: Pick<Story<P>, 'tokens'>,
): boolean {
  const { occurrence, effects } = step;
  if (occurrence.type !== 'event') return true;
  const isNews = (effect: Effect<P>): boolean => {
    if (effect.type === 'call') return effect.call.differs;
    return effect.type === 'send' ? story.tokens(effect.message, world).length > 0 : !quiet.has(effect.type);
  };
  if (effects.some(isNews)) return true;
  const { event } = occurrence;
  return event.kind === 'message' ? story.tokens(event.message, world).length > 0 : event.kind !== 'timer';
}
const quiet: ReadonlySet<string> = new Set(['startTimer', 'stopTimer']);
