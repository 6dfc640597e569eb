import type { SessionRow, Sessions } from './sessions';

export interface TimeAxis {
  readonly xOf: (time: number) => number;
  readonly buckets: readonly Bucket[];
}

export interface Bucket {
  readonly time: number;
  readonly x: number;
  readonly width: number;
  readonly rows: readonly SessionRow[];
}

interface Room {
  readonly left: number;
  readonly right: number;
  readonly bucketWidth: number;
}

const leastEmptyWidth = 44;

/** It begins and ends at a tick, so it stands still between two ticks. Empty buckets show only if all ticks have room. */
export function timeAxisOf({ rows, tickTime }: Sessions, now: number, { left, right, bucketWidth }: Room): TimeAxis {
  const first = Math.floor(Math.min(now, ...rows.map(({ heardAt }) => heardAt)) / tickTime);
  // `now` may pass the last bucket a little, so that the axis does not jump when that bucket expires.
  const last = Math.max(
    first + 3,
    Math.ceil(now / tickTime - 0.1),
    ...rows.map(({ expiresAt }) => Math.round(expiresAt / tickTime)),
  );
  const pitch = (right - left - bucketWidth / 2) / (last - first);
  const xOf = (time: number): number => left + (time / tickTime - first) * pitch;
  const times =
    pitch >= leastEmptyWidth
      ? Array.from({ length: last - first }, (_, i) => (first + i + 1) * tickTime)
      : [...new Set(rows.map(({ expiresAt }) => expiresAt))];
  const buckets = times
    .sort((a, b) => a - b)
    .map((time) => {
      const distances = times.filter((other) => other !== time).map((other) => Math.abs(xOf(other) - xOf(time)));
      const width = 0.94 * Math.min(bucketWidth, 2 * xOf(time), ...distances);
      return { time, x: xOf(time), width, rows: rows.filter(({ expiresAt }) => expiresAt === time) };
    });
  return { xOf, buckets };
}
