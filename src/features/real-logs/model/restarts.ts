import { type Account, type Ending, known, type Moment, membersIn, nameIn, type Reign } from './account';
import { logLimits } from './limits';
import { type Log, majorityOf, within } from './log';
import { shared } from './sentences';
import type { Event, Fact } from './system';

/** What the lines show between two leaders. */
interface Downtime {
  /** The first line that shows the leader out of office. */
  readonly left: Moment | undefined;
  /** Servers that have stopped, start or look for a leader at one time. The others are no majority. */
  readonly out: { readonly at: number; readonly moments: readonly Moment[] } | undefined;
}

/** Ends a reign where its leader has logged a stop, or where a majority stops or starts. No peer needs to have noticed that. */
export function withRestarts(account: Account, log: Log<Fact>): Account {
  const downtimes = downtimesOf(account, log);
  const reigns = account.reigns.map((reign, i) => {
    const [downtime, next] = [downtimes[i], account.reigns[i + 1]];
    const given = downtime && { ...downtime, reign, next, account, log };
    return { ...reign, ending: (given && (byStops(given) ?? byStarts(given))) ?? reign.ending };
  });
  return { ...account, reigns };
}

const roleOf = (moment: Moment | undefined): string | undefined => moment?.change?.role;
const isStop = (moment: Moment | undefined): boolean => roleOf(moment) === 'stopped';
const isStart = (moment: Moment): boolean => roleOf(moment) === 'starting' || roleOf(moment) === 'standalone';
const linesIn = (moments: readonly Moment[]): readonly number[] =>
  moments.flatMap(({ lines, said }) => said?.proof.lines ?? lines ?? []).slice(0, logLimits.proof - 2);

/** Stamps with whole seconds, and threads that log out of order. */
const slackMs = 2000;

function downtimesOf(account: Account, log: Log<Fact>): readonly Downtime[] {
  // The vote of a server without a log can have waited in a queue, long after its election.
  const moments = account.moments
    .filter((moment) => roleOf(moment) !== undefined && !moment.onlyAfter && log.byServer.has(moment.id))
    .sort((a, b) => a.at - b.at);
  const down = new Map<string, Moment>();
  const take = (moment: Moment): void => {
    if (isStop(moment) || isStart(moment)) down.set(moment.id, moment);
    else if (roleOf(moment) !== 'looking') down.delete(moment.id);
    else if (!down.has(moment.id) || isStop(down.get(moment.id))) down.set(moment.id, moment);
  };
  const firsts = firstMoments(account);
  const outAt = (at: number, reign: Reign): Downtime['out'] => {
    if (down.size < 2) return undefined;
    const voters = membersIn(account, at).flatMap(({ id, isObserver }) => (isObserver ? [] : id));
    // After the end of its log, a server can have joined again.
    const out = voters
      .flatMap((id) => down.get(id) ?? [])
      .filter((it) => isStop(it) || log.endOf(it.id) >= at - slackMs);
    // A server that first shows with its start can be a new one, which this leader does not count.
    const isNew = (id: string): boolean => {
      const first = firsts.get(id);
      return (
        first !== undefined && first === down.get(id) && isStart(first) && id !== reign.id && !reign.voters.includes(id)
      );
    };
    const lacksMajority = (ids: readonly string[]): boolean =>
      Math.max(3, ids.length) - out.filter(({ id }) => ids.includes(id)).length < majorityOf(ids.length);
    return lacksMajority(voters) && lacksMajority(voters.filter((id) => !isNew(id))) ? { at, moments: out } : undefined;
  };
  let position = 0;
  const until = (time: number): readonly Moment[] => {
    const first = position;
    while ((moments[position]?.at ?? Infinity) < time) position++;
    return moments.slice(first, position);
  };
  return account.reigns.map((reign, i) => {
    const { id, epoch, from } = reign;
    const next = account.reigns[i + 1];
    until(from + 1).forEach(take);
    for (const [server, moment] of down) if (!isStop(moment)) down.delete(server);
    let [left, out] = [down.get(id), outAt(from + 1, reign)];
    for (const moment of until(next?.from ?? Infinity)) {
      // With whole seconds, the leader's campaign can seem to follow its victory.
      if (moment.id === id && roleOf(moment) === 'looking' && moment.at < from + slackMs / 2) continue;
      take(moment);
      const isNext = next?.epoch === epoch && moment.at > next.from - slackMs;
      if (roleOf(moment) === 'follows' && moment.change?.era === epoch && !isNext) out = undefined;
      left ??= down.get(id);
      out ??= outAt(moment.at, reign);
    }
    return { left, out };
  });
}

/** The earliest moment of each server. */
function firstMoments({ moments }: Account): ReadonlyMap<string, Moment> {
  const firsts = new Map<string, Moment>();
  for (const moment of moments) if (moment.at <= (firsts.get(moment.id)?.at ?? Infinity)) firsts.set(moment.id, moment);
  return firsts;
}

interface Case extends Downtime {
  readonly reign: Reign;
  readonly next: Reign | undefined;
  readonly account: Account;
  readonly log: Log<Fact>;
}

const plain = { isCoarse: false, isBlamed: false, lacksLogs: false } as const;
/** A silence is dated back from the timeout that a stop has caused, by no more than this. */
const backdatedMs = 5000;

function byStops(given: Case): Ending | null {
  const { reign, left, out, account, log } = given;
  const { ending } = reign;
  if (ending !== null && ['handover', 'removed', 'higher-term'].includes(ending.cause)) return null;
  const isMajority = out?.moments.every(isStop) === true;
  const own = left && isStop(left) ? [left] : [];
  const stops = isMajority ? out.moments : own;
  const at = Math.max(reign.from + 1, isMajority ? out.at : (left?.at ?? 0));
  const isEarlier = ending !== null && ending.at < at - (ending.proof.inferredBy ? backdatedMs : slackMs);
  if (stops.length === 0 || isEarlier) return null;
  const stopped = [...new Set([...stops, ...own])];
  const voters = membersIn(account, at).filter(({ isObserver }) => !isObserver);
  const hasMajority = voters.filter(({ id }) => log.byServer.has(id)).length >= majorityOf(voters.length);
  return {
    ...plain,
    cause: !hasMajority ? 'unknown' : own.some((stop) => stop.at <= at + slackMs) ? 'closed' : 'quorum-lost',
    at: isMajority || !ending?.isOutage ? at : ending.at,
    isOutage: (isMajority || (ending?.isOutage ?? out !== undefined)) && !lacksLeader(given),
    stopped: stopped.filter((stop) => stop.at <= at + slackMs).map(({ id }) => id),
    because: shared(isMajority ? 'ended.stops.majority' : 'ended.stops.own', {
      names: stops.map(({ id }) => nameIn(account, id)),
    }),
    proof: known(linesIn(stops)),
  };
}

/** Servers that are killed together log nothing about it. Their starts prove only the last part of that outage. */
function byStarts(given: Case): Ending | null {
  const { reign, left, out, account, log } = given;
  const { ending } = reign;
  const isOpen = ending === null ? out?.moments.some(isStart) : ending.cause === 'unknown' && !ending.isOutage;
  if (out === undefined || !isOpen || lacksLeader(given)) return null;
  const at = Math.min(out.at, left?.at ?? Infinity);
  const [lastSign] = membersIn(account, at)
    .flatMap(({ id }) => {
      const start = out.moments.find((moment) => moment.id === id && isStart(moment));
      return lastSignOf(log.of(id, reign.from, Math.min(at, start?.at ?? at) - 1)) ?? [];
    })
    .sort((a, b) => b.at - a.at);
  return {
    ...plain,
    cause: 'unknown',
    at: Math.max(reign.from + 1, at),
    isOutage: true,
    ...(lastSign && { lastSign }),
    because: shared('ended.starts', { names: out.moments.map(({ id }) => nameIn(account, id)) }),
    proof: known(linesIn([...new Set([...(left && left.at === at ? [left] : []), ...out.moments])])),
  };
}

/** A process logs its limits before its start. */
const lastSignOf = (events: readonly Event[]): Event | undefined => events.findLast(({ kind }) => kind !== 'limit');

/** The next leader has entries of a later epoch, so the logs lack a leader in between. */
const lacksLeader = ({ reign, next, account }: Case): boolean =>
  next !== undefined &&
  within(account.disks, reign.from, next.from).some(({ id, position }) => id === next.id && position[0] > reign.epoch);
