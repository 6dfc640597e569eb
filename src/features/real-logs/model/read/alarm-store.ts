import { type Alarm, type Level, type Series, wordingOf } from '../alarm-rules';
import { logLimits } from '../limits';
import type { Quote, System } from '../system';
import { copyOf, longestPauseMs } from './stream';

/** The alarms of all files. Each level has its own limit, so that no flood of warnings displaces a fatal line. */
export interface AlarmStore {
  /** By file, and then by product and prefix. */
  readonly writers: Map<string, Map<string, Writer>>;
  readonly sizes: Record<Level, number>;
}

/** Who has written the lines with one prefix in one file. It can be another program. */
export interface Writer {
  readonly system: System;
  readonly file: string;
  readonly source: string;
  readonly series: Map<string, OpenSeries>;
  readonly sizes: Record<Level, number>;
  /** Whether one of its alarms shows that it is a server of that product. */
  isServer: boolean;
  hasDate: boolean;
  lastAt: number | null;
  lastMessage: string;
  /** Alarms that found no room. */
  lost: number;
}

type OpenSeries = { -readonly [K in keyof Series]: Series[K] } & { streak: { readonly from: number; count: number } };

export interface Sighting extends Pick<Series, 'by' | 'at' | 'hasStamp'> {
  readonly writer: Writer;
  readonly alarm: Alarm;
  readonly quote: Quote;
  readonly causeQuote: Quote | null;
}

const none = (): Record<Level, number> => ({ fatal: 0, error: 0, warning: 0 });
export const newAlarmStore = (): AlarmStore => ({ writers: new Map(), sizes: none() });

export function writerOf(store: AlarmStore, system: System, file: string, wanted: string): Writer {
  const writers = store.writers.get(file) ?? new Map<string, Writer>();
  const source = writers.size < logLimits.sources || writers.has(`${system.name} ${wanted}`) ? copyOf(wanted) : '';
  const key = `${system.name} ${source}`;
  const writer = writers.get(key) ?? {
    system,
    file,
    source,
    series: new Map(),
    sizes: none(),
    isServer: false,
    hasDate: true,
    lastAt: null,
    lastMessage: '',
    lost: 0,
  };
  store.writers.set(file, writers.set(key, writer));
  return writer;
}

export function addAlarm(store: AlarmStore, { writer, alarm, by, at, hasStamp, quote, causeQuote }: Sighting): void {
  const { level, message, cause, peer, address } = alarm;
  // Go prints the message of a panic again when the process ends.
  const isEcho = message === `panic: ${writer.lastMessage}`;
  writer.lastMessage = copyOf(message);
  if (isEcho || (level !== 'fatal' && writer.system.alarms.harmless.test(wordingOf(alarm)))) return;
  const shape = `${level} ${shapeOf(message)} ${shapeOf(cause ?? '')}`;
  const key = `${by} ${peer} ${shape}`;
  const earlier = writer.series.get(key);
  if (earlier !== undefined) {
    if (address !== undefined) addAddress(earlier, address, quote);
    if (level === 'fatal' && at !== null && earlier.recurrences.length < logLimits.recurrences)
      earlier.recurrences = [...earlier.recurrences, { at, quote }];
    earlier.lastLine = quote.line;
    return repeat(earlier, at);
  }
  if (store.sizes[level] >= logLimits.series || writer.sizes[level] >= logLimits.seriesOfSource) {
    writer.lost++;
    return;
  }
  store.sizes[level]++;
  writer.sizes[level]++;
  writer.series.set(copyOf(key), {
    level,
    message: copyOf(message),
    cause: cause && copyOf(cause),
    peer: peer && copyOf(peer),
    shape: copyOf(shape),
    by: by && copyOf(by),
    at,
    until: at,
    hasStamp,
    count: 1,
    lastLine: quote.line,
    isPersistent: false,
    addresses: address === undefined ? [] : [copyOf(address)],
    quotes: causeQuote ? [quote, causeQuote] : [quote],
    recurrences: [],
    streak: { from: at ?? 0, count: 1 },
  });
}

/** The words of a text, without numbers, ids, addresses, paths and constants. */
const shapeOf = (text: string): string =>
  text
    .split(/\s+/)
    .filter((word) => !/[\d/_]/.test(word))
    .join(' ')
    .slice(0, 200);

function addAddress(series: OpenSeries, address: string, quote: Quote): void {
  if (series.addresses.length >= logLimits.addresses || series.addresses.includes(address)) return;
  series.addresses = [...series.addresses, copyOf(address)];
  series.quotes = [...series.quotes, quote];
}

const persistent = { count: 10, ms: 15_000 } as const;

function repeat(series: OpenSeries, at: number | null): void {
  series.count++;
  if (at === null) return;
  if (Math.abs(at - (series.until ?? 0)) > longestPauseMs) series.streak = { from: at, count: 0 };
  series.streak.count++;
  series.isPersistent ||= series.streak.count >= persistent.count && at - series.streak.from >= persistent.ms;
  series.at = Math.min(series.at ?? at, at);
  series.until = Math.max(series.until ?? at, at);
}
