import type { Fate, Receipts } from '../../../../engine/contract/receipt';
import type { Past } from '../../../../engine/contract/story';
import type { Step } from '../../../../engine/kernel/trace';
import { at, lowerBound, slice } from '../../../../engine/kernel/vector';
import type { ClientRequest, World } from '../../../../engine/kernel/world';
import { comingMessages } from '../../../shared/receipts/coming-messages';
import { actorBefore, isConfirmed, ruledOut } from '../../../shared/receipts/request-history';
import type { Command } from '../../model/commands';
import { hasEntry, type Log, type Position, termAt } from '../../model/log';
import type { Raft } from '../../model/state';
import { stableOf } from '../cluster';
import { truthOfHandover } from './handover-receipt';
import { canAnyWin, canCommit, learnedBy, overviewOf } from './overview';
import { isStale, positionOfRequest } from './stale-read';
import { allColoured } from './term-colours';

type Placed = Position & { readonly command: Command | null };

export const receipts: Receipts<Raft> = {
  truth(past, asked) {
    const { request, outcome } = asked;
    if (request.type === 'get') return { fate: isStale(past, asked) ? { type: 'stale' } : null, isRead: true };
    if (request.type === 'transfer') return truthOfHandover(past, asked, request.to);
    const position = positionOfRequest(past, asked);
    if (position === undefined) {
      const hasFailed = outcome !== null && (outcome.type === 'lost' || outcome.result.error !== null);
      return { fate: hasFailed ? { type: 'dropped' } : null };
    }
    const fate = fateOf(past, asked, { ...position, command: request.type === 'change' ? null : request });
    const [entry = null] = allColoured([{ label: String(position.term), era: position.term }], past.head.world);
    return { fate, entry };
  },
  availability(world) {
    const { leader } = overviewOf(world);
    const role = leader?.context.role;
    // During a handover, the leader takes no writes.
    if (leader !== null && role?.type === 'leader' && role.heir === null && canCommit(world, leader.id))
      return 'writable';
    return canAnyWin(world) ? 'recovering' : 'stuck';
  },
};

function fateOf(past: Past<Raft>, asked: ClientRequest<Raft>, entry: Placed): Fate | null {
  const { world } = past.head;
  const { log, index, isLeaders } = committedLog(world);
  const commit = commitOf(past, asked, entry);
  // The servers no longer know whether they have executed an earlier copy of this command.
  if (
    commit?.effects.some(
      (each) => each.type === 'because' && each.rule === 'session-expired' && each.facts.index === entry.index,
    )
  )
    return null;
  const missing = (): Fate | null =>
    ruledOut(past, {
      isConfirmed: isConfirmed(asked),
      hasCopy: () => hasCopy(world, entry) || (commit !== null && isInAnySnapshot(world, entry)),
      isInLog: (server) => hasEntry(stableOf(server).log, entry),
    });
  // A snapshot does not list its entries. Once a property is broken, it can come from another history.
  if (entry.index <= log.base.index && past.violations.length > 0) return null;
  if (entry.index <= log.base.index) return commit ? { type: 'tookEffect' } : missing();
  if (hasEntry(log, entry)) return commit || index >= entry.index ? { type: 'tookEffect' } : null;
  // Once the logs have forked, a commit elsewhere does not stop the leader that has this entry.
  const leading = overviewOf(world).leader?.context.stable.log;
  if (past.violations.length > 0 && leading !== undefined && hasEntry(leading, entry))
    return commit && { type: 'tookEffect' };
  // The terms in a log never decrease, so no log can have it after a newer entry.
  const isRuledOut = isLeaders || index >= entry.index || Number(termAt(log, index)) > entry.term;
  if (isRuledOut || !hasCopy(world, entry)) return missing();
  return commit && { type: 'tookEffect' };
}

/** The log of a leader that has committed in its term, or else the log that is known to be committed the furthest. */
function committedLog(world: World<Raft>): { readonly log: Log; readonly index: number; readonly isLeaders: boolean } {
  const leader = overviewOf(world).leader?.context;
  if (leader !== undefined && termAt(leader.stable.log, leader.commitIndex) === leader.stable.term)
    return { log: leader.stable.log, index: leader.commitIndex, isLeaders: true };
  return world.processes
    .map((server) => ({ log: stableOf(server).log, index: learnedBy(server), isLeaders: false }))
    .reduce((best, each) => (each.index > best.index ? each : best));
}

/** The step that first committed the index of an entry. Null if none has, or if another entry was there. */
function commitOf(past: Past<Raft>, asked: ClientRequest<Raft>, entry: Placed): Step<Raft> | null {
  const first = lowerBound(past.milestones, ({ step }) => step >= asked.step);
  for (const { milestone, facts, process, step } of slice(past.milestones, first)) {
    if (milestone !== 'committed' || Number(facts.index) < entry.index) continue;
    return hasEntry(stableOf(actorBefore(past, step, process)).log, entry) ? (at(past.steps, step) ?? null) : null;
  }
  return null;
}

const isInAnySnapshot = ({ processes }: World<Raft>, { index }: Position): boolean =>
  processes.some((server) => index <= stableOf(server).log.base.index);

/** Whether any log, disk or message has the entry. */
export const hasCopy = (world: World<Raft>, entry: Placed): boolean =>
  world.processes.some((server) =>
    [stableOf(server), server.disk.stable, server.disk.writing?.stable].some(
      (each) => each && hasEntry(each.log, entry),
    ),
  ) ||
  comingMessages(world).some(
    (each) => each.type === 'AppendEntries' && each.entries[entry.index - each.previous.index - 1]?.term === entry.term,
  );
