import type { Instant, ProcessId } from '../../../../../engine/kernel/ids';
import type { Trace } from '../../../../../engine/kernel/trace';
import { lowerBound, take, toArray, type Vector } from '../../../../../engine/kernel/vector';
import { isRunning, nameIn, processOf, type World } from '../../../../../engine/kernel/world';
import type { SheetMoment } from '../../../../../ui/panels/sheet';
import { contextOf, logOf } from '../../../explain/ensemble';
import { isCut } from '../../../explain/story/overview';
import { filesFrom } from '../../../model/data/log-files';
import { handlers, hasEpochQuorum } from '../../../model/leader-role';
import type { Transaction } from '../../../model/messages';
import type { ServerContext, SyncMode, ZooKeeper } from '../../../model/state';
import { syncInput } from '../../../model/synchronization/leader';
import { noZxid, parseZxid, type Zxid } from '../../../model/zxid';
import { recoverySteps, type SyncStep, worldAfterStep } from '../recovery-steps';
import { shownLeader } from '../shown-leader';

/** A leader's committed log at its latest choice, and the learners that it has compared with that. */
export interface CatchUp {
  readonly leader: string;
  readonly epoch: number;
  readonly isPaused: boolean;
  /** Null before the first choice. Then the log is the present one. */
  readonly decidedAt: Instant | null;
  /** All that it had applied. */
  readonly log: Vector<Transaction>;
  readonly committedLog: readonly Zxid[];
  readonly min: Zxid;
  readonly max: Zxid;
  readonly rows: readonly LearnerRow[];
  /** The learners that it has compared with another committed log. */
  readonly earlier: readonly string[];
  readonly unreported: readonly string[];
}

export interface LearnerRow extends Choice {
  /** A folded sheet puts learners with equal rows into one. */
  readonly names: readonly string[];
  readonly status: 'reported' | 'down' | 'paused' | 'cutOff' | 'left';
  readonly isLatest: boolean;
  readonly isChosen: boolean;
}

interface Choice {
  readonly zxid: Zxid;
  /** Null while the epoch has no quorum. */
  readonly mode: SyncMode | null;
  /** Null if the position of the zxid says it all. */
  readonly reason: 'fromFiles' | 'unknownWrite' | 'cannotGoBack' | SnapReason | null;
  readonly sent: readonly Zxid[];
  readonly dropped: readonly Zxid[];
}

type SnapReason = 'filesOff' | 'filesTooShort' | 'filesTooLarge' | 'filesDiffer' | 'otherEpoch' | 'noWrite';

/** Null if no running server leads. */
export function catchUpOf({ trace, step, world, chosen }: SheetMoment<ZooKeeper>): CatchUp | null {
  const leader = shownLeader(world, chosen);
  if (leader === null) return null;
  const { self } = leader;
  const syncs = hasEpochQuorum(leader) ? recoverySteps(trace, step).syncs.filter((sync) => sync.leader === self) : [];
  const latest = syncs.at(-1);
  const then = (latest && contextOf(processOf(worldAfterStep(trace, latest.step), self))) ?? leader;
  const input = syncInput(then, noZxid);
  const min = latest ? zxidIn(latest, 'minCommitted') : input.minCommitted;
  const max = latest ? zxidIn(latest, 'maxCommitted') : input.maxCommitted;
  const rows: LearnerRow[] = [];
  const earlier: string[] = [];
  const unreported: string[] = [];
  for (const { id, name } of world.setup.processes.filter((server) => server.id !== self)) {
    const sync = syncs.find(({ facts }) => facts.learner === id);
    const waiting = handlers(leader).find(({ sid, stage }) => sid === id && stage === 'epochAcked');
    const isLatest = sync !== undefined && sync.step === latest?.step;
    const learner = { names: [name], status: statusOf(world, leader, id), isLatest, isChosen: id === chosen };
    if (waiting) rows.push({ ...learner, zxid: waiting.lastZxid, mode: null, reason: null, sent: [], dropped: [] });
    else if (sync === undefined) unreported.push(name);
    else if (zxidIn(sync, 'minCommitted') !== min || zxidIn(sync, 'maxCommitted') !== max) earlier.push(name);
    else rows.push({ ...learner, ...choiceOf(trace, sync, id) });
  }
  return {
    leader: nameIn(world, self),
    epoch: leader.stable.currentEpoch,
    isPaused: processOf(world, self)?.status === 'paused',
    decidedAt: latest?.step.at ?? null,
    log: take(then.stable.history, then.applied),
    committedLog: Array.from(input.committedLog(), ({ zxid }) => zxid),
    min,
    max,
    rows,
    earlier,
    unreported,
  };
}

const zxidIn = ({ facts }: SyncStep, name: string): Zxid => parseZxid(String(facts[name])) ?? noZxid;

function statusOf(world: World<ZooKeeper>, leader: ServerContext, id: ProcessId): LearnerRow['status'] {
  const server = processOf(world, id);
  if (!isRunning(server)) return 'down';
  if (server.status === 'paused') return 'paused';
  if (isCut(world, leader.self, id)) return 'cutOff';
  const handler = handlers(leader).find(({ sid }) => sid === id);
  return handler?.isForwarding || handler?.stage === 'epochAcked' ? 'reported' : 'left';
}

function choiceOf(trace: Trace<ZooKeeper>, sync: SyncStep, id: ProcessId): Choice {
  const then = worldAfterStep(trace, sync.step);
  const leader = contextOf(then.processes.find((server) => server.id === sync.leader));
  const learner = processOf(then, id);
  const mode = sync.facts.mode as SyncMode;
  return {
    zxid: zxidIn(sync, 'peerLastZxid'),
    mode,
    reason: leader && reasonOf(sync, leader),
    sent: sync.step.effects.flatMap((effect) =>
      effect.type === 'send' && effect.to === id && effect.message.type === 'COMMIT' ? effect.message.zxid : [],
    ),
    dropped: mode === 'TRUNC' && learner ? zxidsAfter(logOf(learner), zxidIn(sync, 'zxid')) : [],
  };
}

function zxidsAfter(log: Vector<Transaction>, kept: Zxid): readonly Zxid[] {
  const first = lowerBound(log, ({ zxid }) => zxid > kept);
  return toArray(log, first).map(({ zxid }) => zxid);
}

function reasonOf(sync: SyncStep, leader: ServerContext): Choice['reason'] {
  if (sync.rule === 'sync-snapshot') return snapReason(sync, leader);
  if (sync.rule === 'sync-cannot-go-back') return 'cannotGoBack';
  if (sync.rule === 'sync-transaction-log') return 'fromFiles';
  return sync.rule === 'sync-committed-log' && sync.facts.mode === 'TRUNC' ? 'unknownWrite' : null;
}

/** The rule only says that no other one fits. This tells which one came closest. */
function snapReason(sync: SyncStep, leader: ServerContext): SnapReason {
  const zxid = zxidIn(sync, 'peerLastZxid');
  if (zxid > zxidIn(sync, 'maxCommitted')) return 'noWrite';
  if (zxid >= zxidIn(sync, 'minCommitted')) return 'otherEpoch';
  if (leader.config.snapshotSizeFactor < 0 || leader.config.syncRule === '3.4') return 'filesOff';
  if (filesFrom(leader.stable, zxid).length === 0) return 'filesTooShort';
  return syncInput(leader, zxid).transactionLog === null ? 'filesTooLarge' : 'filesDiffer';
}
