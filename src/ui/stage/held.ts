import type { Token } from '../../engine/contract/story';
import type { ConnectionId, MessageId } from '../../engine/kernel/ids';
import { isRunning } from '../../engine/kernel/world';
import type { AnyWorld } from '../../engine/runs/any-trace';
import { asShortMark } from '../../engine/story/ballot-text';
import { type Area, areTouching, type Sky, stopOn } from './flights';
import { markWidth } from './mark';
import type { Way } from './ways';

export interface HeldMessage {
  readonly id: MessageId;
  readonly type: string;
  readonly token: Token;
  readonly way: Way;
  /** The share of its way after which it waits. */
  readonly stopsAt: number;
}

/** Messages that wait are a little smaller. */
export const heldScale = 0.85;

/**
 * What a healed network would still deliver, the newest message of each link. The page does not count them, because a number
 * with the heartbeats and with hidden messages would not match the picture.
 */
export function heldIn({ world, row, entry: { story }, wayOf, size }: Sky): readonly HeldMessage[] {
  const waiting: HeldMessage[] = [];
  const candidates = new Set<string>();
  for (const [from, links] of world.links.entries())
    for (const [to, { held }] of links.entries()) {
      const shown = held
        .flatMap(({ id, parcel }) =>
          parcel.type === 'message' && isExpected(world, to, parcel.connection)
            ? story.tokens(parcel.message, world).map((token) => ({ id, type: parcel.message.type, token }))
            : [],
        )
        .at(-1);
      if (shown === undefined) continue;
      const way = wayOf(from, to);
      // Every server that looks for a leader writes to all others. So many votes would hide what happens on the other side.
      if (shown.token.form === 'vote' && candidates.has(shown.token.label)) continue;
      const stopOf = (token: Token): number => stopOn(way, row, markWidth(token, size)).stopsAt;
      // Next to the cut, a vote with its detail would stop before it has left its card.
      const long = asShortMark(shown.token);
      const token = way.at(stopOf(long)).y <= row.top - (size * heldScale) / 2 ? long : shown.token;
      if (token.form === 'vote') candidates.add(shown.token.label);
      waiting.push({ ...shown, token, way, stopsAt: stopOf(token) });
    }
  return withoutOverlaps(waiting, size * heldScale);
}

/** The receiver drops everything that arrives on a connection that it has closed. */
function isExpected({ processes }: AnyWorld, to: number, connection: ConnectionId | null): boolean {
  const receiver = processes[to];
  return isRunning(receiver) && (connection === null || receiver.sockets.has(connection));
}

function withoutOverlaps(messages: readonly HeldMessage[], height: number): readonly HeldMessage[] {
  const areaAt = ({ token, way, stopsAt }: HeldMessage): Area => ({
    ...way.at(stopsAt),
    ...{ width: markWidth(token, height), height },
  });
  const shown: HeldMessage[] = [];
  for (const message of messages) {
    const { way } = message;
    const { x, width } = areaAt(message);
    // If its place is taken, it waits a little earlier on its way. Otherwise it would seem that its receiver gets nothing.
    const back = Math.sign(way.at(0).x - x) * (width + 3);
    const places = [0, 1, 2, 3].map((k) => ({ ...message, stopsAt: way.shareAt(x + k * back) }));
    const free = places
      .filter(({ token, stopsAt }, i) => i === 0 || stopsAt > 0 || !token.detail)
      .find((place) => !shown.some((other) => areTouching(areaAt(other), areaAt(place))));
    if (free !== undefined) shown.push(free);
  }
  return shown;
}
