import { groupBy } from '../../../engine/kernel/group-by';
import { known, type Reign } from '../model/account';
import { distinct, linesOf } from '../model/log';
import { endingOf, type Leadership } from './ending';
import type { Lines, Seen } from './lines';
import type { Members } from './members';

/** Every member logs who leads, so a leader needs no log of its own. */
export function reignsOf(log: Lines, members: Members): readonly Reign[] {
  const claims = [...log.all('leads'), ...log.all('knowsLeader')].filter((claim) => !isCutShort(claim, log));
  const leaderIn = (event: Seen<'leads' | 'knowsLeader'>): string => (event.kind === 'leads' ? event.by : event.peer);
  const casts = groupBy(
    log.all('answers').filter(({ isPre, answer }) => !isPre && answer === 'cast'),
    ({ peer, term }) => `${peer} ${term}`,
  );
  const counts = groupBy(
    log.all('counts').filter(({ isPre, isGranted }) => !isPre && isGranted),
    ({ by, term }) => `${by} ${term}`,
  );
  const found = [...groupBy(claims, (event) => `${leaderIn(event)} ${event.term}`)]
    .flatMap(([key, [first, ...others]]): Leadership[] => {
      if (first === undefined) return [];
      const id = leaderIn(first);
      const voters = distinct([
        id,
        ...(counts.get(key) ?? []).map(({ peer }) => peer),
        ...(casts.get(key) ?? []).map(({ by }) => by),
      ]);
      return [
        {
          id,
          epoch: first.term,
          from: first.at,
          wonBy: null,
          voters,
          proof: known(linesOf(first, others.slice(0, 4))),
        },
      ];
    })
    .sort((a, b) => a.from - b.from || a.epoch - b.epoch);
  return found.map((reign, i) => ({ ...reign, ending: endingOf({ reign, next: found[i + 1], log, members }) }));
}

/** A log can end in the middle of a number. Then no other line has that term, and one has a term with a digit more, or the one before. */
function isCutShort(claim: Seen<'leads' | 'knowsLeader'>, log: Lines): boolean {
  if (log.byServer.get(claim.by)?.at(-1) !== claim) return false;
  const terms = log.events.flatMap((event) => (event !== claim && 'term' in event ? event.term : []));
  return !terms.includes(claim.term) && terms.some((term) => term + 1 >= 10 * claim.term);
}
