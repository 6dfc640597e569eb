import type { Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { actorOf, worldAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import type { Step } from '../../../../engine/kernel/trace';
import { at, last, lowerBound, toArray, type Vector } from '../../../../engine/kernel/vector';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { unusual } from '../../../shared/key-sentences';
import { about } from '../../../shared/story';
import { isSame } from '../../model/memory';
import type { Transaction } from '../../model/messages';
import type { Switch } from '../../model/rules';
import type { LearnerHandler, ZooKeeper } from '../../model/state';
import { syncInput } from '../../model/synchronization/leader';
import { counterOf, epochOf, noZxid, shortZxid, startsEpoch, type Zxid } from '../../model/zxid';
import { contextOf, leaderKnownTo, logOf, placeOf, type Server } from '../ensemble';
import { reportsWholeLog, restingOn, wholeLog } from './basis';
import { sharedLength } from './committed';
import { epochStartOf } from './epoch-start';
import { ageOf } from './first-disks';
import { hasKeptWrite } from './kept-write';
import type { Claim } from './kinds';
import { findWrite, hasWrite, isFirst, isOpen, type Lead, overviewOf } from './overview';
import { rejoiningWith } from './rejoining';
import { claimOf, fact, factClaim, say, surprise } from './say';
import { commitsBefore } from './was-committed';

/** How the elected server gives the others its log: the most remarkable case. Null if it has not begun. */
export const syncClaim = (past: Past<ZooKeeper>, lead: Lead): Claim | null =>
  claimsFor(past, lead, receivers(past, lead))[0] ?? null;

/** A claim for each server that gets the log of this leader now. */
export const syncClaims = (past: Past<ZooKeeper>, lead: Lead): readonly Claim[] =>
  receivers(past, lead).flatMap((learner) => tell(past, lead, learner) ?? []);

/**
 * How a serving leader brings servers up to date that have joined late. Each has its own claim until it serves. If one claim hid another, that
 * one would be news again later.
 */
export function lateSyncClaims(past: Past<ZooKeeper>): readonly Claim[] {
  const { leader } = overviewOf(past.head.world);
  if (leader === null) return [];
  const late = receivers(past, leader).filter(({ sid }) => isLate(past, leader, sid));
  return claimsFor(past, leader, late);
}

/** A claim for each server that drops writes for the elected one. One loss must not hide another. */
export function dropClaims(past: Past<ZooKeeper>): readonly Claim[] {
  const { leads, candidate } = overviewOf(past.head.world);
  const lead = leads.find(({ id, serves }) => id === candidate && !serves);
  if (lead === undefined) return [];
  return claimsFor(
    past,
    lead,
    receivers(past, lead).filter((learner) => mustDrop(lead, learner)),
  );
}

/** Whether it is still news how a server catches up, once its leader serves: it came late, or drops writes and was not waited for. */
export function isLate(past: Past<ZooKeeper>, lead: Lead, id: ProcessId, upTo?: number): boolean {
  const learner = lead.role.learners[id];
  const dropsLate = learner !== undefined && mustDrop(lead, learner) && !lead.role.newLeaderAcks.includes(id);
  return dropsLate || foundLeaderLate(past, id, upTo);
}

/** Whether a server found its leader only after that leader had begun to serve. */
export function foundLeaderLate(
  { milestones }: Past<ZooKeeper>,
  id: ProcessId,
  upTo = Number.POSITIVE_INFINITY,
): boolean {
  for (let i = milestones.length - 1; i >= 0; i--) {
    const reached = at(milestones, i);
    if (reached === undefined || reached.step > upTo) continue;
    if (reached.milestone === 'serving') return false;
    if (reached.milestone === 'leaderElected' && reached.process === id) return true;
  }
  return false;
}

/** The most remarkable cases. While the leader serves, a case hides only those that begin after it, or they would be news twice. */
function claimsFor(past: Past<ZooKeeper>, lead: Lead, learners: readonly LearnerHandler[]): readonly Claim[] {
  const cases = learners.map((learner) => ({
    learner,
    place: rank(past, lead, learner),
    since: syncStep(past, lead, learner.sid)?.index ?? 0,
  }));
  return cases.flatMap(({ learner, place, since }) => {
    const isHidden = cases.some((other) => other.place < place && other.since <= since);
    const told = isHidden ? null : tell(past, lead, learner);
    if (told === null || !lead.serves) return told ?? [];
    return { ...told, rejoining: rejoiningWith(past, past.head.world, { leader: lead.id, learner: learner.sid }) };
  });
}

/** The server that connected first comes first. */
const receivers = ({ head }: Past<ZooKeeper>, lead: Lead): readonly LearnerHandler[] =>
  Object.values(lead.role.learners)
    .filter((learner) => isReceiving(head.world, learner))
    .sort((a, b) => a.connection - b.connection);

/**
 * From the command of the leader (DIFF, TRUNC or SNAP) until the learner serves, unless that command waits at a cut.
 * A leader can still have an old connection to the learner.
 */
function isReceiving(world: World<ZooKeeper>, { sid, syncMode, connection }: LearnerHandler): boolean {
  const server = processOf(world, sid);
  const role = contextOf(server)?.role;
  if (role?.type !== 'learner' || role.connection !== connection || syncMode === null) return false;
  return (role.syncMode !== null || isOpen(world, role.leader, sid)) && placeOf(server)?.phase !== 'broadcast';
}

/** The ways to synchronize, the most remarkable first. */
const ways = ['drop', 'replace', 'again', 'empty', 'snapshot', 'missing', 'equal'] as const;

const rank = (past: Past<ZooKeeper>, lead: Lead, learner: LearnerHandler): number =>
  mustDrop(lead, learner) ? 0 : ways.indexOf(wayOf(past, lead, learner));

const mustDrop = ({ context }: Lead, { lastZxid }: LearnerHandler): boolean =>
  counterOf(lastZxid) > 0 && !hasWrite(context.stable.history, lastZxid);

function wayOf(past: Past<ZooKeeper>, lead: Lead, learner: LearnerHandler): (typeof ways)[number] {
  const { syncMode, lastZxid } = learner;
  const { length } = missing(past, lead, learner);
  if (mustDrop(lead, learner)) return syncMode === 'SNAP' ? 'replace' : 'drop';
  // A follower that returns can be ahead of what its leader has committed. The leader sends those writes again.
  if (syncMode === 'TRUNC') return 'again';
  // A server can need a snapshot although it lacks no write: it reports a zxid that the log of its leader does not cover.
  if (syncMode === 'SNAP') return lastZxid === noZxid ? 'empty' : 'snapshot';
  return length === 0 ? 'equal' : 'missing';
}

function missing(past: Past<ZooKeeper>, lead: Lead, { sid, lastZxid }: LearnerHandler) {
  const { history } = lead.context.stable;
  const applied = appliedAtSync(past, lead, sid);
  const from = lowerBound(history, (txn) => txn.zxid > lastZxid);
  return { length: Math.max(0, applied - from), first: at(history, from)?.zxid ?? noZxid };
}

const appliedAfter = new WeakMap<Step<ZooKeeper>, number | undefined>();

/** How many writes the leader had applied when it sent its log. Later ones reach the learner as proposals. */
function appliedAtSync(past: Past<ZooKeeper>, lead: Lead, sid: ProcessId): number {
  const step = syncStep(past, lead, sid);
  if (step === null) return lead.context.applied;
  if (!appliedAfter.has(step))
    appliedAfter.set(step, contextOf(processOf(worldAt(past, step.index), lead.id))?.applied);
  return appliedAfter.get(step) ?? lead.context.applied;
}

/** The step in which a leader has sent its log to a learner. Null unless that leader serves. */
function syncStep({ steps }: Past<ZooKeeper>, { id, serves }: Lead, sid: ProcessId): Step<ZooKeeper> | null {
  for (let index = steps.length - 1; serves && index >= 0; index--) {
    const step = at(steps, index) as Step<ZooKeeper>;
    const isSync = step.effects.some(
      (each) => each.type === 'send' && each.to === sid && each.message.type === 'NEWLEADER',
    );
    if (isSync && actorOf(step) === id) return step;
  }
  return null;
}

/** The writes that a learner has dropped, or must drop because its leader does not have them. */
function dropped(past: Past<ZooKeeper>, { context }: Lead, { sid, lastZxid }: LearnerHandler): Dropped {
  const now = logAt(past.head.world, sid);
  const log = logWith(past, sid, lastZxid);
  const kept = sharedLength(log === now ? context.stable.history : now, log);
  return { count: log.length - kept, first: at(log, kept)?.zxid ?? lastZxid };
}

interface Dropped {
  readonly count: number;
  readonly first: Zxid;
}

/** Says that the dropped writes were committed, or may have been. If a later one was, so was the first. Null if none was. */
function whyHarmful(past: Past<ZooKeeper>, name: string, { count, first }: Dropped): Sentence | null {
  const was = commitsBefore(past)(first);
  if (was === 'yes') return unusual(fact('broken.leader-completeness', { committed: shortZxid(first), leader: name }));
  return was === 'no' ? null : surprise(`sync.${was}`, { name, count });
}

/** TRUNC can leave writes that it should remove. Then the learner drops fewer than its leader has demanded. */
function whyFewer(world: World<ZooKeeper>, { context }: Lead, sid: ProcessId, { first }: Dropped): Sentence | null {
  const log = logAt(world, sid);
  const end = lowerBound(log, ({ zxid }) => zxid >= first);
  const kept = toArray(log, sharedLength(context.stable.history, log, end), end).map(({ zxid }) => shortZxid(zxid));
  const [from, to] = [kept[0], kept.at(-1)];
  return from && to ? surprise('sync.kept', { from, to, kept: kept.length }) : null;
}

/** The log of a server, or the one before the step in which it dropped this write. */
function logWith(past: Past<ZooKeeper>, sid: ProcessId, zxid: Zxid): Vector<Transaction> {
  const now = logAt(past.head.world, sid);
  if (hasWrite(now, zxid)) return now;
  for (let index = past.steps.length - 1; index >= 0; index--) {
    const step = at(past.steps, index) as Step<ZooKeeper>;
    if (actorOf(step) !== sid || !step.effects.some((effect) => effect.type === 'because' && cuts.has(effect.rule)))
      continue;
    return logAt(worldAt(past, index - 1), sid);
  }
  return now;
}

export const logAt = (world: World<ZooKeeper>, id: ProcessId): Vector<Transaction> =>
  logOf(processOf(world, id) as Server);
/** The rules by which a learner drops the end of its log. */
export const cuts: ReadonlySet<string> = new Set(['truncate-divergent', 'sync-snapshot']);

/** Whether all followers have the log of the leader. A write can still be on its way to one, or a snapshot to one that has died. */
const areEqual = ({ processes }: World<ZooKeeper>, { id, role, context: { stable } }: Lead): boolean =>
  processes.every((server) => {
    const log = logOf(server);
    const isSame = log.length === stable.history.length && last(log)?.zxid === last(stable.history)?.zxid;
    return role.learners[server.id]?.syncMode !== 'SNAP' && (isSame || leaderKnownTo(server) !== id);
  });

function tell(past: Past<ZooKeeper>, lead: Lead, handler: LearnerHandler): Claim | null {
  const { world } = past.head;
  const { sid, lastZxid } = handler;
  const { role, context } = lead;
  const name = nameIn(world, lead.id);
  const learner = nameIn(world, sid);
  const way = wayOf(past, lead, handler);
  if (way === 'equal') {
    const logs = [logAt(world, sid), context.stable.history];
    const [theirs, own] = logs.map((log) => findWrite(log, lastZxid));
    // Its counter has run over to 0 (ZOOKEEPER-1277).
    if (theirs && !own && counterOf(lastZxid) === 0)
      return factClaim(
        'ranOver',
        lead.id,
        { name, learner, zxid: shortZxid(lastZxid) },
        { about: about(lead.id, sid) },
      );
    // Without a rule, a log can have a hole before its last zxid.
    if (new Set(logs.map((log) => lowerBound(log, ({ zxid }) => zxid > lastZxid))).size > 1) return null;
    // After disks were lost, equal zxids can have different contents.
    if (theirs !== undefined && own !== undefined && !isSame(theirs, own)) return null;
  }
  if (way === 'equal' && role.serves) return hasAll(past, lead, { name, learner }, handler);
  if (way === 'equal' && (isFirst(lead) || !areEqual(world, lead))) return null;
  // A leader with a hole in its committed log does not send all that is missing. Older writes come from its files.
  const hole = context.uncached.find((zxid) => zxid > lastZxid && zxid > syncInput(context, lastZxid).minCommitted);
  if (way === 'missing' && hole)
    return factClaim('hole', lead.id, { name, zxid: shortZxid(hole) }, { about: about(lead.id, sid) });
  if (way === 'missing' && hasKeptWrite(past, lead.id)) return null;
  // After ZOOKEEPER-1549, a leader can cut off a write of an older epoch that it has itself. It does not send that again.
  if (way === 'again' && epochOf(lastZxid) !== role.epoch) return null;
  const { length: count, first } = missing(past, lead, handler);
  const zxid = shortZxid(way === 'missing' ? first : lastZxid);
  const drops = mustDrop(lead, handler);
  const lost = drops ? dropped(past, lead, handler) : null;
  const range = lost && { count: lost.count, first: shortZxid(lost.first), ...ageOf(past.setup, lost.first) };
  // Many servers can lack the same writes. If the sentence named or counted them, it would be news again for each one.
  const values = way === 'missing' ? { name, zxid, count } : { name, learner, zxid, ...range };
  const log = contextOf(processOf(world, sid))?.stable.history;
  const hasDropped = drops && log !== undefined && !hasWrite(log, lastZxid);
  // If its log goes on in another epoch, the leader sends a snapshot instead of TRUNC.
  const isAcross = way === 'replace' && !hasDropped && first !== noZxid && epochOf(first) !== epochOf(lastZxid);
  // Without one of its rules, a server does not report the end of its log.
  const told = hasDropped
    ? 'dropped'
    : way === 'empty' && handler.currentEpoch > 0 && !reportsWholeLog(past.setup.rulesOff)
      ? 'snapshot'
      : way;
  const usual = way === 'snapshot' && isOnlyInSnapshot(context, lastZxid) ? 'inSnapshot' : told;
  const why = hasDropped
    ? told
    : handler.snapReplacesTrunc
      ? 'cannotGoBack'
      : isAcross
        ? 'newEpoch'
        : drops
          ? 'drop'
          : usual;
  const rules: readonly Switch[] = hasDropped ? ['commit-before-apply'] : why === 'snapshot' ? wholeLog : [];
  const start =
    why === 'snapshot' && lastZxid !== noZxid && startsEpoch(lastZxid) ? epochStartOf(past, sid, lastZxid) : null;
  const text = start ? 'epochStart' : why === 'empty' ? 'snapshot' : why;
  const isProved = ['equal', 'missing', 'empty', 'snapshot', 'inSnapshot', 'cannotGoBack'].includes(why);
  const reason = (isProved ? fact : say)(
    `because.sync.${text}`,
    way === 'equal' ? { epoch: role.epoch } : { name, zxid, ...range, ...start },
  );
  const fewer = lost && hasDropped && handler.syncMode === 'TRUNC' ? whyFewer(world, lead, sid, lost) : null;
  const actor = way === 'equal' ? null : way === 'missing' ? lead.id : sid;
  return claimOf(`sync.${told}`, actor, way === 'equal' ? { name } : values, {
    because:
      (lost && whyHarmful(past, name, lost)) ??
      fewer ??
      restingOn(rules, past.setup, why === 'cannotGoBack' ? unusual(reason) : reason),
    chapter: role.serves ? null : say('chapter.sameLog'),
    isKey: hasDropped,
    about: about(lead.id, sid),
    ...(told === 'missing' && { omitsReceivers: true }),
  });
}

/** The card of a server shows a write even if no log file has it. */
const isOnlyInSnapshot = ({ stable: { history, files, snapshot } }: Lead['context'], zxid: Zxid): boolean =>
  hasWrite(history, zxid) && lowerBound(history, (txn) => txn.zxid >= zxid) < (files[0]?.from ?? snapshot.length);

/** A learner that returns has everything, but it must write that to its disk. If the disk is slow, this takes long. */
const hasAll = (
  { setup }: Past<ZooKeeper>,
  { id, context: { stable } }: Lead,
  values: Facts,
  { sid, lastZxid }: LearnerHandler,
): Claim | null =>
  stable.history.length === 0 || Number(last(stable.history)?.zxid) > lastZxid
    ? null
    : claimOf('sync.hasAll', sid, values, {
        because: restingOn(['forget-unsaved-snap', 'forget-unsaved-trunc'], setup, fact('because.sync.hasAll', values)),
        about: about(id, sid),
      });
