import { type Duration, duration } from '../kernel/ids';
import { isFactor } from '../kernel/limits';
import type { Range } from '../kernel/world';
import { halfWidth } from '../text/typed-signs';

/** The longest duration in a scenario is a day. */
export const longestSpan = duration(24 * 60 * 60_000_000);

const microseconds: Readonly<Record<string, number>> = { us: 1, ms: 1000, s: 1_000_000, min: 60_000_000 };

/** Reads `50ms`, `1.5s`, `2min` or `300us`. Null if it is not a duration of whole microseconds. */
export function readDuration(text: string): Duration | null {
  const parts = /^(\d{1,12}(?:\.\d{1,6})?)(us|ms|s|min)$/.exec(text);
  const unit = microseconds[parts?.[2] ?? ''];
  if (parts === null || unit === undefined) return null;
  const span = Math.round(Number(parts[1]) * unit * 1000) / 1000;
  return Number.isInteger(span) && span <= longestSpan ? duration(span) : null;
}

const unitNames: readonly (readonly [RegExp, string])[] = [
  [/milliseconds?|毫秒/g, 'ms'],
  [/sec(?:ond)?s?|秒/g, 's'],
  [/min(?:ute)?s?|分钟/g, 'min'],
];

/** A quantity as the readers here take it: `5s` for the words `5` and `Seconds`. Two numbers stay apart. */
export function properQuantity(words: readonly string[]): string {
  const text = halfWidth(words.join(' ')).toLowerCase().replace('...', '..');
  const short = unitNames.reduce((all, [name, unit]) => all.replace(name, unit), text);
  return short.replace(/(\d) (?=[a-z%])| ?(\.\.) ?/g, '$1$2');
}

/** Writes a duration in its shortest form. */
export function writeDuration(span: number): string {
  const unit = ['min', 's', 'ms'].find((name) => span !== 0 && span % (microseconds[name] ?? 1) === 0) ?? 'us';
  return `${span / (microseconds[unit] ?? 1)}${unit}`;
}

/** Reads a range, such as `1ms..5ms` or `2ms`. */
export function readRange(text: string): Range | null {
  const [from = '', to = from, ...rest] = text.split('..');
  const [low, high] = [readDuration(from), readDuration(to)];
  return low === null || high === null || rest.length > 0 || low > high ? null : [low, high];
}

export const writeRange = ([low, high]: Range): string =>
  low === high ? writeDuration(low) : `${writeDuration(low)}..${writeDuration(high)}`;

/** Reads `10x` or `1.5x`. */
export function readFactor(text: string): number | null {
  const parts = /^(\d{1,5}(?:\.\d{1,6})?)x$/i.exec(text);
  const factor = Number(parts?.[1] ?? 0);
  return isFactor(factor) ? factor : null;
}

export const writeFactor = (factor: number): string => `${factor}x`;
