import { type Duration, duration } from '../kernel/ids';
import { isFactor } from '../kernel/limits';
import type { Range } from '../kernel/world';
import { microsecondsIn, readNumber, readTime, readTimeRange } from '../text/read-quantity';

/** The longest duration in a scenario is a day. */
export const longestSpan = duration(24 * 60 * 60_000_000);

/** A command needs the unit, because `run 5` could also mean seconds or steps. */
const inCommands = { to: longestSpan, needsUnit: true };

/** Reads the duration of a command, such as `50ms`. */
export function readDuration(text: string): Duration | null {
  const time = readTime(text, inCommands);
  return time === null ? null : duration(time);
}

/** Writes a duration in its shortest form. */
export function writeDuration(span: number): string {
  const [unit, length] = [...microsecondsIn].find(([, length]) => span !== 0 && span % length === 0) ?? ['us', 1];
  return `${span / length}${unit}`;
}

/** Reads the range of a command, such as `1ms..5ms` or `2ms`. */
export function readRange(text: string): Range | null {
  const range = readTimeRange(text, inCommands);
  return range && [duration(range[0]), duration(range[1])];
}

export const writeRange = ([low, high]: Range): string =>
  low === high ? writeDuration(low) : `${writeDuration(low)}..${writeDuration(high)}`;

/** Reads `10x` or `1.5x`. */
export function readFactor(text: string): number | null {
  const factor = readNumber(text, 'x') ?? 0;
  return isFactor(factor) ? factor : null;
}

export const writeFactor = (factor: number): string => `${factor}x`;
