import type { NumberLimits, TimeRole, TimeShape } from '../../engine/contract/setup-form';
import { milliseconds } from '../../engine/kernel/ids';
import {
  anyNumber,
  checkKeys,
  type Field,
  fieldOf,
  longestSpan,
  oneOf,
  readOneSpan,
  readSpan,
  readSwitch,
  refuse,
  spanIn,
  wholeNumber,
  writeSpan,
} from './fields';

/** One key of `config` in the front matter. */
export interface Setting<Value> {
  readonly initial: Value;
  /** What a form needs to know to ask for it. */
  readonly shape:
    | { readonly kind: 'number'; readonly limits: NumberLimits }
    | { readonly kind: 'choice'; readonly words: readonly string[] }
    | TimeShape;
  /** Without it, a setup names this key only if its value is not the default. */
  readonly isAlwaysWritten?: true;
  /** Returns `initial` if the value is missing or wrong. */
  read(field: Field): Value;
  write(value: Value): string | number;
}

/** The table of a protocol's settings. Never reorder its rows: written files follow them, and links contain their checksums. */
export type Settings<Values> = { readonly [Key in keyof Values]: Setting<Values[Key]> };

type Written = Readonly<Record<string, string | number>>;

/** Reads every setting of the table. It refuses unknown keys, except `otherKeys`, which the caller reads. */
export function readSettings<Values>(
  config: Field,
  settings: Settings<Values>,
  otherKeys: readonly string[] = [],
): Values {
  checkKeys(config, [...Object.keys(settings), ...otherKeys]);
  return Object.fromEntries(keysOf(settings).map((key) => [key, settings[key].read(fieldOf(config, key))])) as Values;
}

/** Leaves out the defaults, so that a new row does not change the checksums of old links. */
export function writeSettings<Values>(settings: Settings<Values>, values: NoInfer<Values>): Written {
  const written = keysOf(settings).flatMap((key) => {
    const { write, initial, isAlwaysWritten } = settings[key];
    return isAlwaysWritten || write(values[key]) !== write(initial) ? [[key, write(values[key])]] : [];
  });
  return Object.fromEntries(written);
}

/** For a row that a release has written even with its default. Never use it for a new row. */
export const alwaysWritten = <Row extends Setting<unknown>>(row: Row): Row => ({ ...row, isAlwaysWritten: true });

const keysOf = <Values>(settings: Settings<Values>): readonly (keyof Values & string)[] =>
  Object.keys(settings) as (keyof Values & string)[];

// The kinds of rows.

interface Bounds {
  readonly from: number;
  readonly to: number;
  readonly initial: number;
}

export type NumberSetting = Setting<number> & Bounds;

export const whole = ({ from, to, initial }: Bounds): NumberSetting => ({
  from,
  to,
  initial,
  shape: { kind: 'number', limits: { from, to, isWhole: true } },
  read: (field) => wholeNumber(field, { from, to, otherwise: initial }),
  write: (value) => value,
});

export const fraction = ({ from, to, initial }: Bounds): NumberSetting => ({
  ...whole({ from, to, initial }),
  shape: { kind: 'number', limits: { from, to, isWhole: false } },
  read: (field) => anyNumber(field, { from, to, otherwise: initial }),
});

/** The first word is the default. */
export const choice = <const Word extends string>(words: readonly [Word, ...Word[]]): Setting<Word> => ({
  initial: words[0],
  shape: { kind: 'choice', words },
  read: (field) => oneOf(field, words, words[0]),
  write: (word) => word,
});

export const onOff = (initial: boolean): Setting<boolean> => ({
  initial,
  shape: { kind: 'choice', words: initial ? ['on', 'off'] : ['off', 'on'] },
  read: (field) => readSwitch(field, initial),
  write: (isOn) => (isOn ? 'on' : 'off'),
});

/** A whole number of milliseconds. It reads `200`, `200ms` and `0.2s`, and writes `200`. */
export function wholeMs(role: TimeRole, bounds: Bounds): NumberSetting {
  const { from, to, initial } = bounds;
  return {
    ...whole(bounds),
    shape: { kind: 'time', role, unit: 'ms', isRange: false, limits: { from, to, isWhole: true } },
    read(field) {
      if (field.value === undefined) return initial;
      const span = spanIn(field, { from: milliseconds(from), to: milliseconds(to) });
      if (span !== null && span % 1000 === 0) return span / 1000;
      return refuse(field, `scenario.${hasUnit(field) ? 'millisecondsIn' : 'numberIn'} ${from}..${to}`) ?? initial;
    },
  };
}

/** A timeout that counts ticks. It takes no unit, because most durations are not a whole number of ticks. */
export function ticks(bounds: Bounds): NumberSetting {
  const { from, to, initial } = bounds;
  const bare = whole(bounds);
  return {
    ...bare,
    shape: { kind: 'time', role: 'timeout', unit: 'ticks', isRange: false, limits: { from, to, isWhole: true } },
    read: (field) =>
      hasUnit(field) ? (refuse(field, `scenario.ticksIn ${from}..${to}`) ?? initial) : bare.read(field),
  };
}

const hasUnit = ({ value }: Field): boolean => typeof value === 'string' && /\d\s*\p{L}+$/u.test(value);

type MsRange = readonly [number, number];

/** A range of milliseconds, which can have fractions. It reads `150..300` and `1s..2s`, and writes units. */
export const range = (role: TimeRole, initial: MsRange): Setting<MsRange> => ({
  initial,
  shape: spanShape(role, true),
  read: (field) => readMsRange(field, initial),
  write: writeMsRange,
});

/** One such duration, of at least a millisecond. */
export const span = (role: TimeRole, initial: number): Setting<number> => ({
  initial,
  shape: spanShape(role, false),
  read: (field) => readOneSpan(field, { from: milliseconds(1), otherwise: milliseconds(initial) }) / 1000,
  write: (value) => writeMsRange([value, value]),
});

function spanShape(role: TimeRole, isRange: boolean): TimeShape {
  return { kind: 'time', role, unit: 'ms', isRange, limits: { from: 1, to: longestSpan / 1000, isWhole: false } };
}

function readMsRange(field: Field, [from, to]: MsRange): MsRange {
  const [low, high] = readSpan(field, [milliseconds(from), milliseconds(to)]);
  return [low / 1000, high / 1000];
}

function writeMsRange([from, to]: MsRange): string {
  return writeSpan([milliseconds(from), milliseconds(to)]);
}
