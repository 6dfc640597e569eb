import { classLimits } from '../model/limits';
import type { Rate } from './bucket';

export interface RelayLimits {
  readonly connections: number;
  readonly rooms: number;
  /** In one room. No limit counts connections by address, because a whole class can share one. */
  readonly phones: number;
  readonly phoneMessages: Rate;
  readonly lecturerMessages: Rate;
  /** Wrong codes from one address. A QR code has the whole id of the room, and works when these are used up. */
  readonly guesses: Rate;
  /** The relay drops a connection that has not read this many bytes. */
  readonly backlogBytes: number;
  /** How long phones still find a room after its lecturer has gone. */
  readonly abandonedMs: number;
  /** A connection must greet, and answer each ping, within this time. */
  readonly beatMs: number;
  /** Answers and moves are collected for this long, and then passed on together. */
  readonly batchMs: number;
  /** How often the relay checks whether the laptop of a lecturer has other addresses. */
  readonly networkMs: number;
}

export const relayLimits: RelayLimits = {
  connections: 4_000,
  rooms: 100,
  phones: 2_000,
  phoneMessages: { burst: 150, perSecond: 10 },
  lecturerMessages: { burst: 1_000, perSecond: 200 },
  guesses: { burst: 200, perSecond: 1 },
  backlogBytes: 1_000_000,
  abandonedMs: 3_600_000,
  beatMs: classLimits.beatMs,
  batchMs: 40,
  networkMs: 2_000,
};
