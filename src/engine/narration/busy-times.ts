import { firstIndex } from '../kernel/first-index';
import type { Instant } from '../kernel/ids';
import { slice } from '../kernel/vector';
import { type Interval, idleAbove } from '../story/pacing';
import type { Flight, Telling } from '../story/telling';

/** The times in which messages fly, in order. Heartbeats do not count, nor does a message that a cut or a slow link holds up. */
export interface Busy {
  readonly withAny: readonly Interval[];
  /** Without the retries that change nothing. */
  readonly withNews: readonly Interval[];
}

/** `usual` is a normal latency. */
export function busyIn({ flights }: Telling, usual: number): Busy {
  const quick = [...slice(flights)]
    .filter(({ tokens, sentAt, at }) => tokens.length > 0 && at - sentAt <= idleAbove * usual)
    .sort((a, b) => a.sentAt - b.sentAt);
  const lastOnLink = new Map<string, Flight>();
  const news = quick.filter((flight) => {
    const link = `${flight.from} ${flight.to}`;
    const before = lastOnLink.get(link);
    lastOnLink.set(link, flight);
    return (
      before === undefined ||
      flight.changed ||
      flight.sentAt - before.at <= idleAbove * usual ||
      textOf(flight) !== textOf(before)
    );
  });
  return { withAny: merged(quick), withNews: merged(news) };
}

const textOf = ({ tokens }: Flight): string =>
  JSON.stringify(tokens.map(({ name, label, detail }) => [name, label, detail]));

function merged(flights: readonly Flight[]): readonly Interval[] {
  const times: { from: Instant; to: Instant }[] = [];
  for (const { sentAt, at } of flights) {
    const last = times.at(-1);
    if (last === undefined || sentAt > last.to) times.push({ from: sentAt, to: at });
    else if (at > last.to) last.to = at;
  }
  return times;
}

export function overlaps(times: readonly Interval[], { from, to }: Interval): boolean {
  const next = times[firstIndex(times, (time) => time.to > from)];
  return next !== undefined && next.from < to;
}
