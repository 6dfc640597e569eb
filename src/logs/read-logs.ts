import type { Sentence } from '../kernel/describe';
import { type Clock, clocksOf } from './clocks';
import { logOf } from './log';
import { type Collection, fileReader, newCollection } from './read/collector';
import { eachLine, type LogFile } from './read/lines';
import { eventsOf } from './read/owners';
import { type Report, reportOf } from './report';
import { shared } from './sentences';
import type { Event, System } from './system';

export type ReadLogs =
  | { readonly ok: true; readonly report: Report }
  | { readonly ok: false; readonly problem: Sentence };

/** Reads the logs of one cluster, and says what happened. If they are from two products, the one with more events counts. */
export async function readLogs(files: readonly LogFile[], systems: readonly System[]): Promise<ReadLogs> {
  const collection = newCollection(systems);
  for (const file of files) {
    const { take, end } = fileReader(collection, file.name);
    const problem = await eachLine(file, take);
    if (problem !== null) return { ok: false, problem };
    end();
  }
  const names = files.map(({ name }) => name);
  const weights = systems.map((each) => weightOf(collection, each));
  const most = Math.max(...weights);
  const system = systems[weights.indexOf(most)];
  if (system === undefined || most === 0) return { ok: false, problem: shared('problem.unknown', { files: names }) };
  const streams = collection.streams.filter((each) => each.system === system);
  const events = eventsOf(streams.map(({ stream }) => stream.entries));
  const stamped = logOf(events);
  const clocks = clocksOf(stamped.named, system.messages(stamped));
  const agree = [...clocks.values()].every(({ offsetMs }) => offsetMs === 0);
  const log = agree ? stamped : logOf(events.map((event) => corrected(event, clocks)));
  const unused = names.filter((name) => streams.every(({ file }) => file !== name));
  return { ok: true, report: reportOf(system, log, clocks, { ...collection.counts, unused }) };
}

function corrected(event: Event, clocks: ReadonlyMap<string, Clock>): Event {
  const offset = clocks.get(event.by)?.offsetMs ?? 0;
  return offset === 0 ? event : { ...event, at: event.at - offset, until: event.until - offset };
}

const weightOf = ({ streams }: Collection, system: System): number =>
  streams
    .flatMap((each) => (each.system === system ? each.stream.entries : []))
    .filter(({ rule, at }) => !rule.isWeak && (at !== null || rule.isTimeless)).length;
