import type { ProtocolEntry } from '../contract/entry';
import type { ProtocolTypes } from '../kernel/protocol';
import type { World } from '../kernel/world';

/** Whether a message is a heartbeat or its answer, and brings no news. */
export const isHeartbeat = <P extends ProtocolTypes>(
  { portrait, story }: Pick<ProtocolEntry<P>, 'portrait' | 'story'>,
  message: P['message'],
  world: World<P>,
): boolean =>
  portrait.quiet.includes(portrait.message(message, world.setup).family) && story.tokens(message, world).length === 0;
