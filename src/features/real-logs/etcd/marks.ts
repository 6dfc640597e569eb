import { oncePer } from '../../../engine/kernel/once-per';
import type { Mark } from '../model/account';
import { isSameLog } from '../model/log';
import type { Lines, Seen } from './lines';

/** What each member's own lines show of the term on its disk, and of its cluster. */
export const marksOf = oncePer((log: Lines): readonly Mark[] => runsOf(log).flatMap(marksIn));

/** The events of each process. */
export const runsOf = (log: Lines): readonly (readonly Seen[])[] =>
  [...log.byServer.values()].flatMap((events) => {
    const runs: Seen[][] = [];
    for (const event of events) {
      if (event.kind === 'start' || runs.length === 0) runs.push([]);
      runs.at(-1)?.push(event);
    }
    return runs;
  });

/** A member logs a new term before it has saved it. */
const savingMs = 1000;

function marksIn(run: readonly Seen[]): readonly Mark[] {
  const [first] = run;
  const cluster = run.flatMap((event) => ('cluster' in event ? (event.cluster ?? []) : []))[0] ?? null;
  const marks: Mark[] = [];
  const add = (how: Mark['how'], epoch: number, event: Seen, leader: string | null = null): void => {
    marks.push({ how, epoch, leader, cluster, event });
  };
  if (first?.kind === 'start') {
    const loaded = run.find((event) => 'term' in event && isSameLog(first, event));
    if (first.how === 'fresh') add('loads', 0, first);
    else if (loaded && 'term' in loaded) add('loads', loaded.term, loaded);
  }
  const ready = run.findIndex(({ kind }) => kind === 'ready');
  const end = run.findLast(({ kind }) => kind !== 'limit')?.at ?? 0;
  const votes = new Set<string>();
  let known: Seen<'knowsLeader'> | undefined;
  for (const [i, event] of run.entries()) {
    if (event.kind === 'answers' && event.answer === 'cast' && !event.isPre) votes.add(`${event.peer} ${event.term}`);
    // The entries of term 1 only list the first members.
    if (event.kind === 'loaded' && known === undefined && event.position[0] > 1) add('holds', event.position[0], event);
    if (event.kind === 'leads') {
      add('supports', event.term, event, event.by);
      add('holds', event.term, event);
    }
    if (event.kind === 'ready' && known) add('catchesUp', known.term, event, known.peer);
    if (event.kind !== 'knowsLeader') continue;
    known = event;
    const hasVoted = event.peer === event.by || votes.has(`${event.peer} ${event.term}`);
    if (hasVoted) add('supports', event.term, event, event.peer);
    const isSaved = hasVoted || i < ready || end > event.at + savingMs;
    if (isSaved && ready < 0) add('catchesUp', event.term, event, event.peer);
    if (isSaved) add('holds', event.term, event);
  }
  return marks;
}
