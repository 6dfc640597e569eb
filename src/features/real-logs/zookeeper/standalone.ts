import { groupBy } from '../../../engine/kernel/group-by';
import type { Finding } from '../model/account';
import { isNamed } from '../model/system';
import { finding } from './findings';
import type { Lines, Seen } from './lines';

/** A standalone server can log its start twice, and its threads have the id 0 whatever its file `myid` says. */
export function withStandaloneRuns(events: readonly Seen[]): readonly Seen[] {
  let run: Seen | undefined;
  let hasGoneOn = false;
  const kept: Seen[] = [];
  for (const event of events) {
    const isStandalone = event.kind === 'start' && event.isStandalone;
    if (run?.part !== event.part) run = undefined;
    if (isStandalone && run !== undefined && !hasGoneOn && event.at - run.at < configuringMs) continue;
    if (event.kind === 'start') [run, hasGoneOn] = [isStandalone ? event : undefined, false];
    else hasGoneOn ||= event.kind !== 'end';
    kept.push(run !== undefined && event.by === '0' ? { ...event, by: run.by } : event);
  }
  return kept;
}

/** Between those two lines, it reads its configuration again. */
const configuringMs = 10_000;

/** A standalone server is a fault only if an ensemble counts on it, before or while it runs. */
export function standaloneMembers(log: Lines): readonly Finding[] {
  const starts = log.all('start').filter(({ by, isStandalone }) => isStandalone && isNamed(by));
  return [...groupBy(starts, ({ by }) => by)].flatMap(([id, own]) => {
    const first = log.events.find((event) => showsMember(event, id));
    const isStillRunning = (start: Seen, time: number): boolean =>
      !log.all('start', start.at + 1, time).some(({ by }) => by === id);
    const start = first && own.find((each) => isStillRunning(each, first.at));
    return start ? finding('standalone', id, [start, first], { variant: 'member' }) : [];
  });
}

function showsMember(event: Seen, id: string): boolean {
  if (event.kind === 'vote') return event.sender === id;
  if (event.kind === 'serves') return event.supporters.includes(id);
  return 'peer' in event ? event.peer === id : event.by === id && ['looking', 'gets', 'upToDate'].includes(event.kind);
}
