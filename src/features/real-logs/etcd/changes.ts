import { groupBy } from '../../../engine/kernel/group-by';
import { movesIn } from '../model/rollbacks';
import { isNamed } from '../model/system';
import type { Lines, Seen } from './lines';
import { marksOf, runsOf } from './marks';

/** What a member is from a time on. */
export interface Change {
  readonly id: string;
  readonly at: number;
  readonly standing: 'absent' | 'learner' | 'voter' | 'removed';
  /**
   * `before`: it was so when the logs begin. `turnedAway`: only its peers' answer shows that it was removed.
   * `forced`: a member was started with `--force-new-cluster`. `replaced`: another cluster has taken the place of the whole one.
   */
  readonly how: 'before' | 'added' | 'promoted' | 'removed' | 'turnedAway' | 'forced' | 'replaced';
  /** A member has caught up on it after a start, so it happened earlier. */
  readonly isLate: boolean;
  readonly event: Seen;
}

/** Each line of a replay, with the time at which that replay began. */
export type Replays = ReadonlyMap<Seen, number>;

interface Evidence {
  readonly log: Lines;
  readonly replays: Replays;
  /** When the logs first mention each member. */
  readonly mentions: ReadonlyMap<string, number>;
}

/** A replay takes this long if no line shows its end. All members that run apply a change within this time too. */
export const replayMs = 3000;

/** A member that starts logs earlier changes again, until it has published itself through the log. */
export function replaysIn(log: Lines): Replays {
  const replays = new Map<Seen, number>();
  for (const run of runsOf(log)) {
    const by = run[0]?.by ?? '';
    const ready = run.findIndex(({ kind }) => kind === 'ready');
    // Without its start, a line that repeats a change shows that those just before it do too.
    const repeated = isNamed(by) ? run.findLast((event) => event.kind === 'member' && event.isReplay) : undefined;
    let start = -Infinity;
    for (const [i, event] of run.entries()) {
      if (event.kind === 'start' || (event.kind === 'loaded' && event.at - start > replayMs)) start = event.at;
      // In mixed lines, it can be another member that is ready.
      const isSoon = (ready < 0 || !isNamed(by)) && event.at - start <= replayMs;
      if (i < ready) replays.set(event, run[0]?.at ?? start);
      else if (isSoon) replays.set(event, start);
      else if (event.kind === 'member' && event.isReplay) replays.set(event, event.at - replayMs);
      else if (repeated && event.at <= repeated.at && repeated.at - event.at <= replayMs)
        replays.set(event, repeated.at - replayMs);
    }
  }
  return replays;
}

/** All changes of the members, in the order of time. Without one, a member is a voter. */
export function changesIn(log: Lines, replays: Replays): readonly Change[] {
  const mentions = new Map<string, number>();
  for (const event of log.events)
    for (const id of idsIn(event)) if (isNamed(id) && !mentions.has(id)) mentions.set(id, event.at);
  const evidence = { log, replays, mentions };
  const additions = groupBy(
    log.all('member').filter(({ isAdded }) => isAdded),
    ({ peer }) => peer,
  );
  const departures = departuresIn(evidence);
  const replaced = replacementsIn(evidence);
  const past = new Set([...departures, ...replaced].flatMap(({ id, how }) => (how === 'before' ? id : [])));
  const arrivals = [...mentions.keys()].flatMap((id) =>
    past.has(id) ? [] : arrivalOf(id, additions.get(id) ?? [], evidence),
  );
  return [...arrivals, ...departures, ...replaced].sort((a, b) => (a.at === b.at ? 0 : a.at - b.at));
}

/** The members of a cluster leave when another one replaces it, and those of the new one are not there before. */
function replacementsIn({ log, mentions }: Evidence): readonly Change[] {
  const moves = movesIn(marksOf(log), log).filter(({ isReplacement }) => isReplacement);
  return [...groupBy(moves, ({ start }) => start.cluster).values()].flatMap(([move]) => {
    const start =
      move && log.all('start', -Infinity, move.start.event.at).findLast(({ by }) => by === move.start.event.by);
    if (start === undefined) return [];
    const later = new Set(log.events.flatMap((event) => (event.at >= start.at ? idsIn(event) : [])));
    const replayed = new Set(log.all('member', start.at, start.at + replayMs).map(({ peer }) => peer));
    const change = { at: start.at, how: 'replaced', isLate: false, event: start } as const;
    return [...mentions].flatMap(([id, at]): Change[] => {
      if (at < start.at) return later.has(id) ? [] : [{ ...change, id, standing: 'removed' }];
      if (id !== start.by && !replayed.has(id)) return [];
      return [
        { ...change, id, at: -Infinity, standing: 'absent', how: 'before' },
        { ...change, id, standing: 'voter' },
      ];
    });
  });
}

const idsIn = (event: Seen): readonly string[] =>
  event.kind === 'configuration'
    ? [event.by, ...event.voters, ...event.learners]
    : [event.by, 'peer' in event ? event.peer : event.by];

/** The first of the lines that show one change, unless it is a replay and another member has seen the change happen just then. */
function witnessOf(first: Seen, all: readonly Seen[], replays: Replays): Seen {
  return all.find((event) => !replays.has(event) && event.at <= first.at + replayMs) ?? first;
}

/** How a member has joined, and when a learner began to vote. */
function arrivalOf(id: string, additions: readonly Seen[], { log, replays, mentions }: Evidence): readonly Change[] {
  const change = (standing: Change['standing'], how: Change['how'], event: Seen): Change => ({
    id,
    at: how === 'before' ? -Infinity : event.at,
    standing,
    how,
    isLate: replays.has(event),
    event,
  });
  // A voter never becomes a learner, so the first line of each kind counts.
  const asLearner = log.all('configuration').find(({ learners }) => learners.includes(id));
  const asVoter = asLearner ? log.all('configuration').filter(({ voters }) => voters.includes(id)) : [];
  const promoted = asVoter[0] && witnessOf(asVoter[0], asVoter, replays);
  const promotedSince = promoted && replays.get(promoted);
  const isLearner = asLearner !== undefined && asLearner.at < (promotedSince ?? Infinity);
  const added = additions[0] && witnessOf(additions[0], additions, replays);
  const since = added && replays.get(added);
  // A replay shows a new member only if an earlier one, which lacked it, is complete.
  const isNew =
    added !== undefined &&
    (mentions.get(id) ?? 0) >= added.at - replayMs &&
    (since === undefined ||
      log
        .all('ready', -Infinity, since)
        .some(({ by, at }) => log.all('start', -Infinity, at).some((e) => e.by === by)));
  const arrival = isNew
    ? [change('absent', 'before', added), change(isLearner ? 'learner' : 'voter', 'added', added)]
    : isLearner
      ? [change('learner', 'before', asLearner)]
      : [];
  if (!isLearner || promoted === undefined) return arrival;
  // Raft's lines can have only whole seconds.
  const at = Math.max(promoted.at, ...arrival.map((each) => each.at));
  return [...arrival, { ...change('voter', 'promoted', promoted), at }];
}

/** A forced start removes all other members, whether or not the lines after it are there. */
function departuresIn(evidence: Evidence): readonly Change[] {
  const { log, replays, mentions } = evidence;
  const changes: Change[] = [];
  const gone = new Set<string>();
  const leave = (id: string, how: Change['how'], at: number, event: Seen): void => {
    gone.add(id);
    changes.push({ id, at, standing: 'removed', how, isLate: how === 'removed' && replays.has(event), event });
  };
  for (const event of log.events) {
    if (event.kind === 'start' && event.how === 'forced') {
      const known = [...mentions].flatMap(([id, at]) => (at < event.at && isNamed(event.by) ? id : []));
      for (const id of [...known, ...lastRemovals(event, evidence).map(({ peer }) => peer)])
        if (id !== event.by && !gone.has(id)) leave(id, 'forced', event.at, event);
      gone.delete(event.by);
      changes.push({ id: event.by, at: event.at, standing: 'voter', how: 'forced', isLate: false, event });
    }
    const id = event.kind === 'turnedAway' ? event.by : event.kind === 'member' && !event.isAdded ? event.peer : null;
    if (id === null || !isNamed(id) || gone.has(id)) continue;
    const removals = log.all('member', event.at, event.at + replayMs).filter((e) => !e.isAdded && e.peer === id);
    const witness = witnessOf(event, removals, replays);
    if (witness.kind === 'turnedAway') leave(id, 'turnedAway', event.at, witness);
    else if ((mentions.get(id) ?? 0) < (replays.get(witness) ?? Infinity)) leave(id, 'removed', event.at, witness);
    else leave(id, 'before', -Infinity, witness);
  }
  return changes;
}

/** The entries that a forced start has appended come last in its replay. */
export function lastRemovals(start: Seen, { log, replays }: Omit<Evidence, 'mentions'>): readonly Seen<'member'>[] {
  const next = log.all('start', start.at + 1).find(({ by }) => by === start.by);
  const replayed = log.all('member', start.at, next?.at).filter((each) => each.by === start.by && replays.has(each));
  return replayed.slice(replayed.findLastIndex(({ isAdded }) => isAdded) + 1).filter(({ isReplay }) => !isReplay);
}
