import { groupBy } from '../../../engine/kernel/group-by';
import { becomes, type Finding, known, type Moment, type Reign, type Said } from '../model/account';
import { distinct, linesOf } from '../model/log';
import { isNamed } from '../model/system';
import { type Change, lastRemovals } from './changes';
import type { Lines, Seen } from './lines';
import type { Members } from './members';
import { told } from './moments';
import { say } from './say';

const lesson = 'reads-and-members';

const forcedStarts = (log: Lines): readonly (readonly Seen<'start'>[])[] => [
  ...groupBy(
    log.all('start').filter(({ how }) => how === 'forced'),
    ({ by }) => by,
  ).values(),
];

/** What a forced start has done. */
function forcing(start: Seen, log: Lines, { changes, nameOf, replays }: Members): Said {
  const ids = changes.flatMap(({ id, standing, event }) => (standing === 'removed' && event === start ? id : []));
  const removals = lastRemovals(start, { log, replays }).filter(({ peer }) => ids.includes(peer));
  const values = { name: isNamed(start.by) ? nameOf(start.by) : 'nameless', names: ids.map(nameOf), count: ids.length };
  return {
    kind: 'forced-cluster',
    says: say('forced-cluster', values),
    because: say('forced-cluster.because'),
    proof: known(linesOf(start, removals)),
  };
}

/** A forced new cluster, and a removed member that is started again. A planned change is no finding. */
export function memberFindings(log: Lines, members: Members): readonly Finding[] {
  const forced = forcedStarts(log)
    .flatMap((starts) => starts.slice(0, 1))
    .map(
      (start): Finding => ({
        ...forcing(start, log, members),
        kind: 'forced-cluster',
        id: isNamed(start.by) ? start.by : null,
        at: start.at,
        advice: say('forced-cluster.advice'),
        lesson,
      }),
    );
  const returned = log.all('turnedAway').flatMap((event): Finding[] => {
    const start = log.of(event.by, -Infinity, event.at).findLast(({ kind }) => kind === 'start');
    const removal = members.removalAt(event.by, event.at);
    if (start === undefined || removal === undefined) return [];
    const hasMissedIt = (removal.isLate || removal.how === 'turnedAway') && members.replays.has(event);
    if (removal.at > start.at && !hasMissedIt) return [];
    return [
      {
        kind: 'removed-member',
        id: event.by,
        at: event.at,
        says: say('removed-member', { name: members.nameOf(event.by) }),
        because: say('removed-member.because'),
        advice: say('removed-member.advice'),
        lesson,
        proof: known(linesOf(start, event)),
      },
    ];
  });
  return [...forced, ...returned];
}

/** The headline for the members that were removed without force, and for those that were added. */
export function removalsOf({ changes, nameOf, removalAt }: Members): Said | null {
  const removed = changes.filter(({ how }) => how === 'removed' || how === 'turnedAway');
  if (removed.length === 0) return null;
  const added = changes.filter(({ how, id }) => how === 'added' && !removalAt(id, Infinity));
  const namesOf = (some: readonly Change[]): readonly string[] => distinct(some.map(({ id }) => nameOf(id)));
  const values = { names: namesOf(removed), count: removed.length, added: namesOf(added), more: added.length };
  return {
    kind: 'removed',
    says: say('removals', values),
    because: say(removed.every(({ how }) => how === 'removed') ? 'removals.because' : 'story.turnedAway.because'),
    proof: known(linesOf([...removed, ...added].map(({ event }) => event))),
  };
}

export function memberMoments(log: Lines, members: Members, reigns: readonly Reign[]): readonly Moment[] {
  const { nameOf } = members;
  // A finding tells the first forced start of each member.
  const forcedAgain = forcedStarts(log)
    .flatMap((starts) => starts.slice(1))
    .map((start) => ({ at: start.at, id: start.by, said: forcing(start, log, members) }));
  const rivals = log
    .all('leads')
    .filter(({ by, at }) => members.removalAt(by, at)?.how === 'forced')
    .map((event) => ({
      at: event.at,
      id: event.by,
      said: told('rival', { name: nameOf(event.by), epoch: event.term }, event),
    }));
  return [...members.changes.flatMap((change) => momentOf(change, members, reigns)), ...forcedAgain, ...rivals];
}

function momentOf(change: Change, { nameOf, servers }: Members, reigns: readonly Reign[]): readonly Moment[] {
  const { id, standing, how, isLate, event } = change;
  if (standing === 'absent' || how === 'replaced' || !servers.some((server) => server.id === id)) return [];
  const at = how === 'before' ? event.at : change.at;
  const state = standing === 'removed' ? becomes('removed') : { isLearner: standing === 'learner' };
  // The end of its reign tells the removal of a leader.
  const hasLed = reigns.some((reign) => reign.id === id && reign.ending?.cause === 'removed');
  if (how === 'forced' || (standing === 'removed' && (how === 'before' || hasLed)))
    return [{ at, id, change: state, lines: linesOf(event) }];
  const kind = standing !== 'learner' ? how : how === 'added' ? 'addedLearner' : 'learner';
  const said = told(kind, { name: nameOf(id) }, event);
  const late = isLate && how !== 'before' && { because: say('story.late.because') };
  return [{ at, id, change: state, said: { ...said, ...late } }];
}
