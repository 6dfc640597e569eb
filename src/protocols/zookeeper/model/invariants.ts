import { mapGet } from '../../../engine/kernel/persistent-map';
import type { Invariant } from '../../../engine/kernel/protocol';
import type { Referee, Report, Scene } from '../../../engine/kernel/referee';
import { at, slice } from '../../../engine/kernel/vector';
import { auditorOf } from '../../shared/audit';
import { type Deed, first, isSame, type Memory, remember, type Sight, type Stand, standOf } from './memory';
import type { Transaction } from './messages';
import type { ZooKeeper } from './state';
import { counterOf, epochOf, hexZxid, type Zxid } from './zxid';

/**
 * The invariants that Ensemble checks after every step. P1 to P10 come from the TLA+ specification of Zab (zab-1.0,
 * Zab.tla), with LocalPrimaryOrder in its for-all form. T1 to T4 come from the mixed-grained specifications.
 */
const invariants: readonly Invariant[] = [
  { id: 'nothing-impossible', source: 'Zab.tla, ShouldNotBeTriggered (P1)' },
  // P2 compares the leaders of one moment. P3 also finds a second leader after the first has crashed.
  { id: 'one-leader-at-a-time', source: 'Zab.tla, Leadership1 (P2)' },
  { id: 'one-leader-per-epoch', source: 'Zab.tla, Leadership2 (P3)' },
  { id: 'prefix-consistency', source: 'Zab.tla, PrefixConsistency (P4)' },
  { id: 'integrity', source: 'Zab.tla, Integrity (P5)' },
  { id: 'agreement', source: 'Zab.tla, Agreement (P6)' },
  { id: 'total-order', source: 'Zab.tla, TotalOrder (P7)' },
  // The specification asks only for one ordered pair, and a transaction paired with itself is enough. So it never
  // fails.
  { id: 'local-primary-order', source: 'Zab.tla, LocalPrimaryOrder (P8), for all pairs' },
  { id: 'global-primary-order', source: 'Zab.tla, GlobalPrimaryOrder (P9)' },
  { id: 'primary-integrity', source: 'Zab.tla, PrimaryIntegrity (P10)' },
  // T1 looks at what a serving leader has committed. T3 looks at its whole log, as soon as a quorum has accepted its
  // epoch.
  { id: 'committed-log-grows', source: 'zk_test_v1.tla, CommittedLogMonotonicity (T1)' },
  { id: 'process-consistency', source: 'zk_test_v1.tla, ProcessConsistency (T2)' },
  { id: 'leader-completeness', source: 'zk_test_v1.tla, LeaderLogCompleteness (T3)' },
  { id: 'committed-log-durability', source: 'zk_test_v1.tla, CommittedLogDurability (T4)' },
];

/** A step of the server `sid`, and all servers after it. */
interface Case extends Deed {
  readonly sid: Sight['id'];
  readonly now: Stand;
  readonly sights: readonly Sight[];
  readonly report: Report;
}

function judge({ was, impossible, isCut }: Deed, { own, sights }: Scene<ZooKeeper, Sight>, report: Report): void {
  const now = own.stand as Stand;
  const step: Case = { was, impossible, isCut, now, sights, report, sid: own.id };
  if (impossible !== null) report('nothing-impossible', { what: 'ack', sid: own.id, ...impossible });
  if (now.leads && !was?.leads) checkLeadership(step);
  if (now.follows !== null) checkFollows(step);
  if (isCut) checkCut(step);
  checkDeliveries(step);
  if (now.serves && now.leads) checkLeaderLog(step);
  // Once is enough. Afterwards, the follower delivers only transactions of this leader's epoch.
  if (now.serves && !now.leads && !was?.serves) checkPrimaryIntegrity(step);
}

const referee: Referee<ZooKeeper, Memory, Sight, Deed> = {
  ...{ invariants, first, remember, judge },
  see: ({ id, state }, memory) => ({ id, memory, stand: state && standOf(state) }),
};

export const auditor = auditorOf(referee);

const hexOf = (txn: Transaction | undefined): string | null => (txn === undefined ? null : hexZxid(txn.zxid));

function checkLeadership(step: Case): void {
  const { sid: leader, now, sights, report } = step;
  const { epoch } = now;
  const others = sights.filter(({ id }) => id !== leader);
  for (const { id: other, stand } of others)
    if (stand?.leads && stand.epoch === epoch) report('one-leader-at-a-time', { epoch, leader, other });
  for (const { id: other, memory } of others)
    if (memory.reigns.some((each) => each.epoch === epoch)) report('one-leader-per-epoch', { epoch, leader, other });
  // The whole log counts, because the leader commits all of it when it starts to serve.
  checkPrefix(step, now.history.length, 'leader-completeness');
}

/** The logs that other leaders have committed, up to an epoch (committedLog). */
function committedLogs({ sid, now, sights }: Case, upTo = Number.POSITIVE_INFINITY) {
  return sights.map(({ id, memory: { reigns, delivered } }) => {
    const earlier = now.leads && id === sid ? reigns.slice(1) : reigns;
    const length = earlier.reduce((most, { epoch, committed }) => (epoch > upTo ? most : Math.max(most, committed)), 0);
    return { delivered, length };
  });
}

/** What one of these logs has at a position, if it fits. */
function committedAt(
  logs: ReturnType<typeof committedLogs>,
  i: number,
  fits: (txn: Transaction | undefined) => boolean,
) {
  const log = logs.find(({ delivered, length }) => i < length && fits(at(delivered, i)));
  return log && at(log.delivered, i);
}

/**
 * The leader's log contains everything that earlier leaders committed. A slow server might start to lead after a newer
 * leader exists. Ignore what the newer leader has committed.
 */
function checkPrefix(step: Case, length: number, invariant: string): void {
  const { sid: leader, now, report } = step;
  const logs = committedLogs(step, now.epoch);
  for (let i = Math.max(...logs.map((log) => log.length)) - 1; i >= 0; i--) {
    const mine = i < length ? at(now.history, i) : undefined;
    const theirs = committedAt(logs, i, (txn) => !isSame(txn, mine));
    if (theirs !== undefined) report(invariant, { leader, position: i, committed: hexOf(theirs), found: hexOf(mine) });
  }
}

/** T1: a serving leader has committed everything that earlier leaders committed. */
function checkLeaderLog(step: Case): void {
  const { sid: leader, was, now, report } = step;
  const logs = committedLogs(step);
  if (!was?.serves) checkPrefix(step, now.committed, 'committed-log-grows');
  // A new leader commits its whole log at once, including transactions of earlier leaders.
  for (let i = was?.serves ? was.committed : 0; i < now.committed; i++) {
    const mine = at(now.history, i);
    const theirs = committedAt(logs, i, (txn) => !isSame(txn, mine));
    if (theirs !== undefined)
      report('committed-log-grows', { leader, position: i, committed: hexOf(theirs), found: hexOf(mine) });
  }
}

/** T4: a follower never drops a committed transaction. */
function checkCut(step: Case): void {
  const { sid, was, now, report } = step;
  const logs = committedLogs(step);
  for (const [i, had] of [...slice(was?.history ?? now.history)].entries()) {
    // TRUNC can remove proposals of the current leader from a follower that returns. They might be committed by now,
    // but the leader sends them again in the same synchronization.
    if (epochOf(had.zxid) === now.epoch) return;
    if (!isSame(at(now.history, i), had) && committedAt(logs, i, (txn) => isSame(txn, had)))
      report('committed-log-durability', { sid, position: i, cut: hexOf(had) });
  }
}

const standAt = ({ sights }: Case, sid: number | null): Stand | null =>
  sights.find(({ id }) => id === sid)?.stand ?? null;

/** T2: the log of a synchronized follower is a prefix of its leader's log. */
function checkFollows(step: Case): void {
  const { sid, was, now, report } = step;
  const leader = standAt(step, now.follows);
  // The server may lead a newer epoch by now, or none. Its follower has not noticed yet, and their logs may differ.
  if (!leader?.leads || leader.epoch !== now.epoch) return;
  // Compare only new entries. The whole log in every step would take quadratic time.
  for (let i = was?.follows === now.follows ? was.history.length : 0; i < now.history.length; i++) {
    const [mine, theirs] = [at(now.history, i), at(leader.history, i)];
    if (isSame(mine, theirs)) continue;
    const isElsewhere = indexIn([...slice(leader.history)], mine) >= 0;
    const differs = theirs?.zxid === mine?.zxid ? 'content' : isElsewhere ? 'position' : 'zxid';
    const facts = { sid, leader: now.follows, position: i, own: hexOf(mine), theirs: hexOf(theirs), differs };
    return report('process-consistency', facts);
  }
}

const indexIn = (txns: readonly Transaction[], txn: Transaction | undefined): number =>
  txns.findIndex((each) => isSame(each, txn));

/** P4 to P9: compares each newly committed transaction with what all servers have ever delivered. */
function checkDeliveries(step: Case): void {
  const { sid, was, now, sights, report } = step;
  const broadcast = (zxid: Zxid, fits: (txn: Transaction) => boolean): boolean =>
    sights.some(({ memory }) => mapGet(memory.broadcast, String(zxid))?.some(fits));
  // After a restart, the server begins at 0 again. It must deliver the same transactions as before.
  for (let i = was?.committed ?? 0; i < now.committed; i++) {
    const [previous, txn] = [at(now.history, i - 1), at(now.history, i)];
    if (txn === undefined) return report('nothing-impossible', { what: 'committedBeyondHistory', sid, position: i });
    const { zxid } = txn;
    const say: Report = (invariant, facts) => report(invariant, { sid, position: i, zxid: hexZxid(zxid), ...facts });
    if (!broadcast(zxid, (each) => isSame(each, txn))) say('integrity', {});
    if (previous !== undefined && epochOf(previous.zxid) > epochOf(zxid))
      say('global-primary-order', { previous: hexOf(previous) });
    // P8: the zxids of one leader have no gaps, so the direct predecessor stands for all earlier ones.
    const expected = (zxid - 1) as Zxid;
    if (counterOf(zxid) > 0 && previous?.zxid !== expected && broadcast(expected, () => true))
      say('local-primary-order', { expected: hexZxid(expected), previous: hexOf(previous) });
    for (const { memory } of sights) {
      const other = at(memory.delivered, i) ?? txn;
      if (isSame(other, txn)) continue;
      say('prefix-consistency', { other: hexOf(other), differs: other.zxid === zxid ? 'content' : 'zxid' });
      compareWithOthers(step);
      break;
    }
  }
}

/** P6 and P7 compare all pairs of servers, which is slow. Check them only after two servers differ. */
function compareWithOthers({ sid, now, sights, report }: Case): void {
  const delivered = ({ history, committed }: Stand): Transaction[] => [...slice(history, 0, committed)];
  const own = delivered(now);
  for (const { id: other, stand } of sights) {
    if (stand === null || other === sid) continue;
    const theirs = delivered(stand);
    const places = own.map((txn) => indexIn(theirs, txn));
    const [foreign, missing] = [own[places.indexOf(-1)], theirs.find((txn) => indexIn(own, txn) < 0)];
    if (foreign !== undefined && missing !== undefined)
      report('agreement', { sid, other, own: hexOf(foreign), theirs: hexOf(missing) });
    const swapped = places.findIndex(
      (place, i) => place >= 0 && places.slice(0, i).some((earlier) => earlier > place || earlier < 0),
    );
    if (swapped >= 0) report('total-order', { sid, other, zxid: hexOf(own[swapped]) });
  }
}

/** P10: a serving leader has committed every transaction of earlier epochs that its followers deliver. */
function checkPrimaryIntegrity(step: Case): void {
  const { sid, now, report } = step;
  const leader = standAt(step, now.follows);
  if (!leader?.leads || !leader.serves) return;
  for (let i = 0; i < now.committed; i++) {
    const mine = at(now.history, i);
    if (mine === undefined || epochOf(mine.zxid) >= leader.epoch) return;
    if (i >= leader.committed || !isSame(at(leader.history, i), mine))
      report('primary-integrity', { sid, leader: now.follows, position: i, zxid: hexOf(mine) });
  }
}
