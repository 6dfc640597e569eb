import type { Story } from '../contract/story';
import { type WaitingMessage, waitingMessages } from '../kernel/by-hand';
import type { ProtocolTypes } from '../kernel/protocol';
import type { World } from '../kernel/world';

/** What still waits of the broadcast that a message belongs to: one message for each receiver. Not every protocol sends them in one step. */
export function broadcastOf<P extends ProtocolTypes>(
  meant: WaitingMessage<P>,
  world: World<P>,
  story: Pick<Story<P>, 'tokens'>,
): readonly WaitingMessage<P>[] {
  const lookOf = ({ parcel: { message } }: WaitingMessage<P>): string =>
    JSON.stringify([message.type, story.tokens(message, world)]);
  const others = waitingMessages(world).filter(
    ({ from, to, parcel }) =>
      from === meant.from && to !== meant.to && parcel.message.type === meant.parcel.message.type,
  );
  const together = others.filter(({ cause }) => cause === meant.cause);
  // Those of an earlier broadcast have left together with others.
  const single = others.filter((item) => !others.some((other) => other !== item && other.cause === item.cause));
  const mates = together.length > 0 ? together : single.filter((item) => lookOf(item) === lookOf(meant));
  return [meant, ...mates.filter((item) => item === mates.find(({ to }) => to === item.to))].sort(
    (a, b) => a.id - b.id,
  );
}
