import type { Finding } from './account';
import type { Log } from './log';
import type { Fact, Quote } from './system';

/** From the worst to the mildest. */
export const levels = ['fatal', 'error', 'warning'] as const;
export type Level = (typeof levels)[number];

/** An alarm is a fatal line, an error or a warning. */
export interface Alarm {
  readonly level: Level;
  /** Without stamp, level, thread and class. */
  readonly message: string;
  /** Its innermost exception, or the error that it wraps. */
  readonly cause: string | null;
  /** The id of the other server that it is about. */
  readonly peer: string | null;
  /** The other end of a connection, if the line has no id for it. */
  readonly address?: string;
}

/** The alarms of one writer that differ only in numbers, addresses and paths. It has the text of the first. */
export interface Series extends Omit<Alarm, 'address'> {
  readonly shape: string;
  /** The id of the writer, if the log says it. */
  readonly by: string | null;
  /** Null if the log has no stamps. */
  readonly at: number | null;
  readonly until: number | null;
  /** If not, `at` is the time of an earlier line. */
  readonly hasStamp: boolean;
  readonly count: number;
  /** The number of its last line in its file. */
  readonly lastLine: number;
  /** It has repeated more often and for longer than a restart or an election explains. */
  readonly isPersistent: boolean;
  /** `quotes` has the first line of each. */
  readonly addresses: readonly string[];
  readonly quotes: readonly Quote[];
  /** The first repeats of a fatal line. Each can be the end of another process. */
  readonly recurrences: readonly { readonly at: number; readonly quote: Quote }[];
}

/** How one product writes alarms. `harmless` and the patterns below it are tried on `wordingOf` an alarm. */
export interface AlarmRules<F extends Fact = Fact> {
  /** Every alarm matches it. It is tried on each line, so it must be quick. */
  readonly hint: RegExp;
  read(record: string): Alarm | null;
  /** The exception in a line of a stack trace, for products that write those below an alarm. */
  exceptionIn?(line: string): string | null;
  /** Only a server of this product writes such a line. */
  readonly signature: RegExp;
  /** Healthy clusters log these. */
  readonly harmless: RegExp;
  /** These are normal while a server is away or the leader changes, so they count only if they have not passed. */
  readonly transient: RegExp;
  hasPassed(series: Series, log: Log<F>): boolean;
  /** The errors of a connection that get a diagnosis for each peer. */
  readonly failedConnection?: RegExp;
  /** What each diagnosis explains. */
  readonly explained: Partial<Record<Finding['kind'], RegExp>>;
}

export const wordingOf = ({ message, cause }: Alarm): string => (cause === null ? message : `${message} ${cause}`);

/** Matches if one of the patterns does. */
export const anyOf = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join('|'));

/** What the JVM and systemd log after a failure. It says nothing about the cause. 130 and 143 are the statuses after a planned stop. */
export const failedExit = /Exiting JVM with code [1-9]|[Mm]ain process exited, code=\w+, status=(?!0|15\/|130|143)/;
