import type { Ends, Network, TimeNote, TimeSetting } from '../../engine/contract/time-settings';
import type { Setting } from './settings';

/** The rows of a table of settings that are times. */
export const timeRows = (settings: Readonly<Record<string, Setting<unknown>>>): readonly TimeSetting[] =>
  Object.entries(settings).flatMap(([key, { shape, initial, read, write }]) => {
    if (shape.kind !== 'time') return [];
    return {
      ...shape,
      key,
      initial: endsOf(initial),
      read: (value: unknown) => endsOf(read({ value, path: [], problems: [] })),
      write: (ends: Ends) => write(shape.isRange ? ends : ends[0]),
    };
  });

const endsOf = (value: unknown): Ends => (Array.isArray(value) ? [value[0], value[1]] : [Number(value), Number(value)]);

/** The longest time of so many messages and writes, one after the other. */
export const longestMs = ({ latency, disk }: Network, { messages = 0, writes = 0 }): number =>
  messages * latency[1] + writes * disk[1];

/** By how much the longest time of a range exceeds the shortest. */
export const spreadOf = ([low, high]: Ends): number => high - low;

/** The note of a timeout that waits for one thing. */
export const waitNote = (key: string, hint: string, neededMs: number): TimeNote => ({
  key,
  hint: `network.hint.${hint}`,
  values: { time: neededMs },
  neededMs,
});

/** The notes of a heartbeat, and of the timeout after which a server tries to lead. Both phases of an election restart that. */
export function leaderNotes(
  network: Network,
  timeout: Pick<TimeNote, 'key' | 'label'>,
  voterWrites: number,
): readonly TimeNote[] {
  const { latency, disk, times, heartbeatsWait } = network;
  const exchange = longestMs(network, { messages: 2, writes: voterWrites });
  // The candidate first writes its own vote. The first voter waits for the last one, and then for the new leader.
  const election = exchange + Math.max(disk[1], spreadOf(latency));
  const gap = (times.heartbeat?.[0] ?? 0) + spreadOf(latency) + (heartbeatsWait ? disk[1] : 0);
  return [
    { key: 'heartbeat', label: 'network.heartbeat', hint: 'network.hint.heartbeat' },
    { ...timeout, hint: 'network.hint.election', values: { election, gap }, neededMs: Math.max(election, gap) },
  ];
}
