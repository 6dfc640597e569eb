import { groupBy } from '../../../engine/kernel/group-by';
import type { Mark, Reign } from './account';
import type { Clock } from './clocks';
import { distinct, type Log, linesOf } from './log';
import { hasRealYear } from './read/stamps';
import { type Event, type Fact, isNamed } from './system';

// An epoch on a disk never falls, no epoch has two leaders, and a cluster keeps its id. Whatever breaks one of these has replaced data.
// A zxid or an index proves nothing: TRUNC, SNAP, a conflict in Raft and a restart can all lower it.

/** A server has started with an older epoch than it had, or in another cluster. */
export interface Rollback {
  readonly start: Mark;
  readonly former: { readonly epoch: number; readonly lines: readonly number[] };
  readonly isOtherCluster: boolean;
  /** Its first `supports` or `catchesUp` afterwards. */
  joined: Mark | null;
}

/** In the order of time. */
export function rollbacksIn(marks: readonly Mark[], reigns: readonly Reign[], log: Log<Fact>): readonly Rollback[] {
  const isBefore = orderIn(log);
  const moves = new Map(movesIn(marks, log).map(({ start, former }) => [start, former]));
  const rollbacks: Rollback[] = [];
  for (const own of marksByServer(marks)) {
    let highest: Mark | undefined;
    let behind: Rollback[] = [];
    for (const mark of own) {
      if (mark.how === 'holds' && mark.epoch >= (highest?.epoch ?? 0)) highest = mark;
      if (mark.how === 'supports' || mark.how === 'catchesUp')
        for (const rollback of behind.splice(0)) rollback.joined = mark;
      if (mark.how !== 'loads') continue;
      const hasFallen = highest !== undefined && mark.epoch < highest.epoch;
      const earlier = moves.get(mark) ?? (highest && hasFallen && isBefore(highest.event, mark.event) ? highest : null);
      const former = earlier
        ? { epoch: earlier.epoch, lines: linesOf(earlier.event) }
        : mark === own[0] && supportBefore(mark, own, reigns);
      if (hasFallen || former) highest = undefined;
      if (!former) continue;
      const rollback = { start: mark, former, isOtherCluster: moves.has(mark), joined: null };
      rollbacks.push(rollback);
      behind = [...behind, rollback];
    }
  }
  return rollbacks.sort((a, b) => a.start.event.at - b.start.event.at);
}

const marksByServer = (marks: readonly Mark[]): readonly (readonly Mark[])[] =>
  [...groupBy(marks, ({ event }) => event.by)].flatMap(([id, own]) => (isNamed(id) ? [own] : []));

/**
 * Whether one line of a server was certainly written before another. A clock can jump back, so within a file the order of the lines
 * must agree. Two files must have years, and must not overlap, as those of two servers with one id do.
 */
function orderIn(log: Log<Fact>): (first: Event, second: Event) => boolean {
  const ends = new Map(log.events.map(({ by, part, at }) => [`${by} ${part}`, at]));
  return (first, second) => {
    const [a, b] = [first.quotes[0], second.quotes[0]];
    // Whole seconds leave the order open where two files of one log meet.
    if (first.part === second.part) return a?.file === b?.file || second.at - first.at >= 1000;
    const isInOrder = a?.file !== b?.file || (a?.line ?? 0) < (b?.line ?? 0);
    const hasEnded = (ends.get(`${first.by} ${first.part}`) ?? Infinity) <= second.at;
    return isInOrder && hasEnded && hasRealYear(first.at) && hasRealYear(second.at);
  };
}

/**
 * A log can be lost with the disk. Then only other logs show that its server has supported a leader. Their clocks can differ, so its
 * own log must skip that epoch.
 */
function supportBefore(start: Mark, own: readonly Mark[], reigns: readonly Reign[]): Rollback['former'] | undefined {
  const { by, at } = start.event;
  const next = own.find(({ epoch }) => epoch > start.epoch)?.epoch ?? 0;
  const reign = reigns.findLast(
    ({ epoch, from, voters, proof }) =>
      epoch > start.epoch && epoch < next && from < at && voters.includes(by) && proof.inferredBy === null,
  );
  return reign && { epoch: reign.epoch, lines: reign.proof.lines.slice(0, 1) };
}

/** A start in another cluster than before. */
export interface Move {
  readonly start: Mark;
  /** It shows that the earlier cluster had a leader. */
  readonly former: Mark;
  /** No member of the earlier cluster logs anything afterwards. */
  readonly isReplacement: boolean;
}

/** A new cluster can have new ids too. So a server has moved if it has the id or the log of an earlier member, or if all those are gone. */
export function movesIn(marks: readonly Mark[], log: Log<Fact>): readonly Move[] {
  const inOrder = marks
    .filter(({ cluster, event }) => cluster !== null && isNamed(event.by))
    .sort((a, b) => a.event.at - b.event.at);
  if (distinct(inOrder.map(({ cluster }) => cluster)).length < 2) return [];
  const latest = new Map<string, Mark>();
  const held = new Map<string, Mark>();
  return inOrder.flatMap((mark): Move[] => {
    const { by, at, part } = mark.event;
    const isNew = mark.how === 'loads' && latest.get(by)?.cluster !== mark.cluster;
    latest.set(by, mark);
    if (mark.how === 'holds') held.set(by, mark);
    const earlier = isNew ? [...held.values()].filter(({ cluster }) => cluster !== mark.cluster) : [];
    const isGone = ({ event, cluster }: Mark): boolean =>
      latest.get(event.by)?.cluster !== cluster || log.endOf(event.by) <= at;
    // The members of a new cluster start one after another.
    const isReplacement = earlier.every((each) => isGone(each) || movesOn(each, mark, inOrder));
    const own = earlier.findLast((each) => (each.event.by === by || each.event.part === part) && isGone(each));
    const hasLeader = (): boolean => inOrder.some(({ how, cluster }) => how === 'holds' && cluster === mark.cluster);
    const former = own ?? (earlier.length > 0 && isReplacement && hasLeader() ? earlier.at(-1) : undefined);
    return former ? [{ start: mark, former, isReplacement }] : [];
  });
}

/** Whether the next that a member does, under its id or in its log, is to start in the cluster of `start`. */
function movesOn({ event }: Mark, start: Mark, inOrder: readonly Mark[]): boolean {
  const next = inOrder.find(
    (each) => each.event.at >= start.event.at && (each.event.by === event.by || each.event.part === event.part),
  );
  return next?.cluster === start.cluster;
}

/** A leader whose epoch is not above that of an earlier leader. */
export interface Repeat {
  readonly reign: Reign;
  readonly earlier: Reign;
  /** If not, wrong clocks can explain it too. */
  readonly isCertain: boolean;
}

export function repeatsIn(
  reigns: readonly Reign[],
  marks: readonly Mark[],
  log: Log<Fact>,
  clocks: ReadonlyMap<string, Clock>,
): readonly Repeat[] {
  const clusters = new Map(marks.flatMap(({ event, cluster }) => (cluster === null ? [] : [[event.by, cluster]])));
  const errorMs = isSteady(log)
    ? 2 * Math.max(...log.named.map((id) => clocks.get(id)?.spreadMs ?? Infinity))
    : Infinity;
  // The epoch of an inferred leader is only a lower bound.
  const proved = reigns.filter(({ proof }) => proof.inferredBy === null);
  return proved.flatMap((reign, i): Repeat[] => {
    const earlier = proved[i - 1];
    if (earlier === undefined || reign.epoch > earlier.epoch) return [];
    const [own, theirs] = [clusters.get(reign.id), clusters.get(earlier.id)];
    if ((own ?? theirs) !== (theirs ?? own)) return [];
    const isRival = reign.epoch === earlier.epoch && reign.id !== earlier.id;
    return [{ reign, earlier, isCertain: isRival || reign.from - earlier.from > errorMs }];
  });
}

/** Whether all stamps have a year, and time runs forward in the lines of each server and file. */
function isSteady(log: Log<Fact>): boolean {
  const latest = new Map<string, Event>();
  return log.events.every((event) => {
    const key = `${event.by} ${event.quotes[0]?.file}`;
    const before = latest.get(key) ?? event;
    latest.set(key, event);
    return hasRealYear(event.at) && before.part <= event.part;
  });
}
