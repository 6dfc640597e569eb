import { type Account, known, type Reign, type Said, type Search } from './account';
import { dateAndTime } from './calendar';
import { linesOf, within } from './log';
import { longestPauseMs } from './read/stream';
import { shared } from './sentences';
import type { Event } from './system';

/** A line that shows a server looking for a leader. If it goes on looking, it logs another within `pauseMs`. */
export interface Attempt {
  readonly event: Event;
  readonly pauseMs: number;
}

/** Splits the attempts of a server at each longer pause. Lines are missing there, and they could show a leader. A part without proof is dropped. */
export function searchesIn(attempts: readonly Attempt[], isProof: (event: Event) => boolean): readonly Search[] {
  const runs: { readonly first: Event; readonly events: Event[]; to: number; due: number }[] = [];
  for (const { event, pauseMs } of attempts) {
    const { at, until, count } = event;
    // Folded repeats can hide such a pause.
    const to = until - at <= (count - 1) * pauseMs ? until : at;
    const last = runs.at(-1);
    const run = last && at <= last.due ? last : { first: event, events: [], to, due: to };
    if (run !== last) runs.push(run);
    run.events.push(event);
    run.to = Math.max(run.to, to);
    run.due = Math.max(run.due, to + pauseMs);
  }
  return runs.flatMap(({ first, events, to }) => {
    const proof = events.filter(isProof);
    return proof.length === 0
      ? []
      : { by: first.by, from: first.at, to, lines: linesOf(proof.slice(0, 3), proof.at(-1)) };
  });
}

/** Until when servers look for a leader without a gap, from a time on. */
export const searchedUntil = (searches: readonly Search[], time: number): number =>
  searches.reduce((end, { from, to }) => (from <= end + longestPauseMs ? Math.max(end, to) : end), time);

/** Withdraws each outage that spans a gap in the logs, and says for each that it is unknown. */
export function withoutGaps(account: Account): { readonly account: Account; readonly gaps: readonly Said[] } {
  const searches = account.searches.toSorted((a, b) => a.from - b.from);
  const starts = account.moments.flatMap(({ at, change }) => (change?.role === 'starting' ? at : []));
  const gaps: Said[] = [];
  const reigns = account.reigns.map((reign, i) => {
    const [{ ending }, next] = [reign, account.reigns[i + 1]];
    if (!ending?.isOutage || next === undefined) return reign;
    const seen = searchedUntil(searches, ending.at);
    // Servers that are down log nothing.
    const wasDown = starts.some((at) => at > seen && at <= next.from) && isSuccessor(reign, next, account);
    if (next.from <= seen + longestPauseMs || wasDown) return reign;
    const [from = '', to = ''] = [seen, next.from].map((time) => dateAndTime(time).slice(0, 19));
    const proof = known([...ending.proof.lines.slice(0, 1), ...next.proof.lines.slice(0, 1)]);
    gaps.push({ kind: 'gap', says: shared('gap', { from, to }), because: shared('gap.because'), proof });
    return { ...reign, ending: { ...ending, isOutage: false } };
  });
  return { account: { ...account, reigns, searches }, gaps };
}

/** Whether the epochs, or the disk of the next leader, show that nobody has led in between. */
function isSuccessor({ epoch }: Reign, next: Reign, { disks }: Account): boolean {
  const own = within(disks, next.from - longestPauseMs, next.from).filter(({ id }) => id === next.id);
  return next.epoch === epoch + 1 || (own.length > 0 && own.every((disk) => disk.epoch === epoch));
}
