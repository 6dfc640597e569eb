import { halfWidth } from './typed-signs';

// The one parser of typed durations, ranges and shares: in the front matter, in commands, in flags and in fields.

/** What a place accepts. All times are in microseconds. */
export interface TimeRules {
  /** The default is 0. */
  readonly from?: number;
  readonly to: number;
  /** Without it, a bare number is milliseconds. */
  readonly needsUnit?: boolean;
}

export type TimeRange = readonly [low: number, high: number];

/** Reads `50`, `300us`, `1.5 S`, `1,5s` or `2 minutes`, rounded to microseconds. Null if it is no duration, or breaks a rule. */
export function readTime(text: string, rules: TimeRules): number | null {
  const amount = amountIn(properQuantity(text));
  return amount && timeOf(amount, rules);
}

/** Reads `1ms..5ms`, `150-300` or `150–300 ms`. One duration is both ends. */
export function readTimeRange(text: string, rules: TimeRules): TimeRange | null {
  const ends = endsIn(text);
  if (ends === null || isUnclear(ends)) return null;
  const needsUnit = rules.needsUnit === true && ends.every(({ unit }) => unit === '');
  const [low = null, high = low] = ends.map((end) => timeOf(end, { ...rules, needsUnit }));
  return low === null || high === null || low > high ? null : [low, high];
}

/** Whether a range is refused because only one end has a unit: `1..2s` could begin at 1 ms or at 1 s. */
export function lacksOneUnit(text: string): boolean {
  const ends = endsIn(text);
  return ends !== null && isUnclear(ends);
}

/** Reads `20%`, `0,5 %`, `0` or `none` as a share below 1. Another bare number could mean a fraction or a percentage. */
export function readShare(text: string): number | null {
  const proper = properQuantity(text);
  const amount = amountIn(proper === 'none' ? '0' : proper);
  if (amount === null || !(amount.unit === '%' || (amount.unit === '' && amount.number === 0))) return null;
  const share = Number((amount.number / 100).toFixed(8));
  return share >= 0 && share < 1 ? share : null;
}

/** Reads a number with exactly this unit, such as `1.5x`. */
export function readNumber(text: string, unit = ''): number | null {
  const amount = amountIn(properQuantity(text));
  return amount?.unit === unit ? amount.number : null;
}

export const microsecondsIn: ReadonlyMap<string, number> = new Map([
  ['min', 60_000_000],
  ['s', 1_000_000],
  ['ms', 1000],
  ['us', 1],
]);

interface Amount {
  readonly number: number;
  /** Empty for a bare number. */
  readonly unit: string;
}

const unitNames: readonly (readonly [RegExp, string])[] = [
  [/microseconds?|微秒/g, 'us'],
  [/milliseconds?|毫秒/g, 'ms'],
  [/sec(?:ond)?s?|秒/g, 's'],
  [/min(?:ute)?s?|分钟/g, 'min'],
];

/** The text in lower case and ASCII, with short units and single spaces. */
const properQuantity = (text: string): string =>
  unitNames.reduce(
    (all, [name, unit]) => all.replace(name, unit),
    halfWidth(text).toLowerCase().replace(/\s+/g, ' ').trim(),
  );

/** A comma is a decimal point only before one or two digits. So `1,500` is never read as 1.5. */
function amountIn(text: string): Amount | null {
  const [, digits, unit = ''] = /^(-?(?:\d+(?:\.\d*)?|\.\d+|\d*,\d\d?)) ?([a-z]*|%)$/.exec(text) ?? [];
  return digits === undefined ? null : { number: Number(digits.replace(',', '.')), unit };
}

/** One end or two. A dash at the start is a minus sign. */
function endsIn(text: string): readonly Amount[] | null {
  const proper = properQuantity(text);
  const [, ...both] = /^(.+?)(?:\.{2,3}|-)(.+)$/.exec(proper) ?? ['', proper];
  const ends = both.map((end) => amountIn(end.trim()));
  return ends.every((end) => end !== null) ? ends : null;
}

const isUnclear = (ends: readonly Amount[]): boolean =>
  ends.some(({ unit }) => unit === '') && ends.some(({ unit }) => unit !== 'ms' && microsecondsIn.has(unit));

function timeOf({ number, unit }: Amount, { from = 0, to, needsUnit }: TimeRules): number | null {
  const length = microsecondsIn.get(unit === '' && !needsUnit ? 'ms' : unit) ?? Number.NaN;
  // Adding 0 turns -0 into 0.
  const time = Math.round(number * length) + 0;
  return time >= from && time <= to ? time : null;
}
