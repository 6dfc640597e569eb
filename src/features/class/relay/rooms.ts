import { createHash } from 'node:crypto';
import { codeOf, codePattern, keyFrom } from '../model/keys';
import type { Refusal } from '../model/messages';
import { type Bucket, freshBucket, spent, usedAt } from './bucket';
import type { RelayLimits } from './limits';
import { createRoom, type Room } from './room';

export interface Rooms {
  /** The room of this secret. */
  open(secret: string): Room | Refusal;
  /** The room with this code or id, if it has a seat for this phone. */
  find(wanted: { readonly room: string; readonly token: string }, address: string): Room | Refusal;
  /** Forgets abandoned rooms and old guesses. */
  sweep(): void;
}

/** The id follows from the secret. So a restarted relay gives a lecturer the same room, and gives it to nobody else. */
const idOf = (secret: string): string => keyFrom(createHash('sha256').update(`ensemble room ${secret}`).digest());

export function createRooms(limits: RelayLimits): Rooms {
  const rooms = new Map<string, Room>();
  const guesses = new Map<string, Bucket>();

  function dropAbandoned(isDue: (room: Room, leftAt: number) => boolean): void {
    for (const room of rooms.values()) {
      const leftAt = room.abandonedAt();
      if (leftAt === null || !isDue(room, leftAt)) continue;
      rooms.delete(room.id);
      for (const phone of room.phones.values()) phone.refuse('noRoom');
    }
  }

  function byCode(code: string, address: string): Room | Refusal {
    const bucket = spent(guesses.get(address) ?? freshBucket, limits.guesses, performance.now());
    if (bucket === null) return 'guesses';
    // Anybody can search for a secret with the same short code. That room must not take the newcomers of a class.
    const [room] = [...rooms.values()]
      .filter(({ id }) => codeOf(id) === code)
      .toSorted((a, b) => b.phones.size - a.phones.size);
    if (room === undefined) guesses.set(address, bucket);
    return room ?? 'noRoom';
  }

  return {
    open(secret) {
      const id = idOf(secret);
      const known = rooms.get(id);
      if (known !== undefined) return known;
      if (rooms.size >= limits.rooms) dropAbandoned(({ phones }) => phones.size === 0);
      if (rooms.size >= limits.rooms) return 'full';
      const room = createRoom(id, limits.batchMs);
      rooms.set(id, room);
      return room;
    },
    find({ room: wanted, token }, address) {
      const room = codePattern.test(wanted) ? byCode(wanted, address) : (rooms.get(wanted) ?? 'noRoom');
      return typeof room !== 'string' && room.phones.size >= limits.phones && !room.phones.has(token) ? 'full' : room;
    },
    sweep() {
      const now = performance.now();
      dropAbandoned((_, leftAt) => now - leftAt > limits.abandonedMs);
      for (const [address, bucket] of guesses) if (usedAt(bucket, limits.guesses, now) === 0) guesses.delete(address);
    },
  };
}
