import type { Server } from '../model/account';
import { distinct, majorityOf } from '../model/log';
import { isNamed } from '../model/system';
import type { Lines, Seen } from './lines';

export interface Members {
  readonly servers: readonly Server[];
  /** The first digits of an id. */
  nameOf(id: string): string;
  /** The lines at which a member joins or leaves a running cluster. */
  readonly changes: readonly Seen<'member'>[];
  votersAt(time: number): readonly string[];
  /** Whether a majority of the voters at that time has a log. */
  hasMajorityAt(time: number): boolean;
  /** A follower waits for one to two of these. */
  readonly timeoutMs: number;
  readonly isAssumed: boolean;
}

/** A member that starts logs all earlier changes again within this time. */
const replayMs = 3000;

export function membersOf(log: Lines): Members {
  const firsts = new Map<string, Seen>();
  for (const event of log.events)
    for (const id of [event.by, 'peer' in event ? event.peer : event.by])
      if (isNamed(id) && !firsts.has(id)) firsts.set(id, event);
  const isNews = ({ by, at, isReplay }: Seen<'member'>): boolean =>
    !isReplay && !log.of(by, at - replayMs, at).some(({ kind }) => kind === 'start' || kind === 'loaded');
  const removals = new Map(
    log
      .all('member')
      .toReversed()
      .flatMap((event) => (event.isAdded ? [] : [[event.peer, event] as const])),
  );
  const changes = log
    .all('member')
    .filter((event) => (event.isAdded ? firsts : removals).get(event.peer) === event && isNews(event));
  // One that was removed before the logs begin appears only in such a replay.
  const isPast = (id: string): boolean => removals.has(id) && !changes.some(({ peer }) => peer === id);
  const ids = distinct([...log.named, ...firsts.keys()]).filter((id) => log.byServer.has(id) || !isPast(id));
  const digits = [4, 8].find((length) => distinct(ids.map((id) => id.slice(0, length))).length === ids.length) ?? 16;
  const nameOf = (id: string): string => (isNamed(id) ? id.slice(0, digits) : '?');
  const promotions = promotionsIn(log);
  const votersAt = (time: number): readonly string[] =>
    ids.filter(
      (id) =>
        (promotions.get(id) ?? time) <= time &&
        !changes.some(({ peer, at, isAdded }) => peer === id && (isAdded ? at > time : at <= time)),
    );
  const timeoutMs = log.all('limit').at(-1)?.timeoutMs;
  return {
    servers: ids.map((id) => ({ id, name: nameOf(id), isObserver: promotions.get(id) === Infinity })),
    nameOf,
    changes,
    votersAt,
    hasMajorityAt: (time) =>
      votersAt(time).filter((id) => log.byServer.has(id)).length >= majorityOf(votersAt(time).length),
    timeoutMs: timeoutMs || 1000,
    isAssumed: !timeoutMs,
  };
}

/** When each learner became a voter, or Infinity. A voter never becomes a learner, so a replay of old changes does no harm. */
function promotionsIn(log: Lines): ReadonlyMap<string, number> {
  const all = log.all('configuration');
  const learners = distinct(all.flatMap((event) => event.learners));
  return new Map(learners.map((id) => [id, all.find(({ voters }) => voters.includes(id))?.at ?? Infinity]));
}

/** A member gives up a silent connection after this time. */
export const readTimeoutMs = 5000;
