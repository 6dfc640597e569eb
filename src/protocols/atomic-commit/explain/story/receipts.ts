import type { Fate, Receipts } from '../../../../engine/contract/receipt';
import { stopsProcess } from '../../../../engine/kernel/act';
import { isOutsideAssumptions } from '../../../../engine/kernel/assumptions';
import type { ProcessId, StepIndex } from '../../../../engine/kernel/ids';
import { mapGet, mapSet, type PersistentMap } from '../../../../engine/kernel/persistent-map';
import { actorOf } from '../../../../engine/kernel/run';
import { toArray } from '../../../../engine/kernel/vector';
import { type ClientRequest, isRunning } from '../../../../engine/kernel/world';
import { foldSteps } from '../../../shared/receipts/fold-steps';
import { isConfirmed, partlyGone, wipedSince } from '../../../shared/receipts/request-history';
import { transactionId } from '../../model/messages';
import { type CommitProcess, isParticipant, participantOf } from '../../model/processes';
import { decisionIn } from '../../model/records';
import type { AtomicCommit } from '../../model/state';
import type { CommitPast } from './course';
import { lostRecord } from './forgotten';
import { isForgotten, knowsOf } from './outcome';
import { blockedIn } from './standing';

export const receipts: Receipts<AtomicCommit> = {
  truth: (past, asked) =>
    asked.request.type === 'transfer' ? { fate: fateOf(past, asked) } : { fate: null, isRead: true },
  isSetting: ({ type }) => type === 'refuse' || type === 'fail',
};

function fateOf(past: CommitPast, asked: ClientRequest<AtomicCommit>): Fate | null {
  const { world } = past.head;
  const tx = transactionId(asked.id + 1);
  const events = mapGet(eventsIn(past).byTransaction, String(tx)) ?? [];
  const decisionsOf = ({ id, disk }: CommitProcess): readonly string[] => [
    ...events.flatMap(({ process, type }) => (process === id && (type === 'commit' || type === 'abort') ? type : [])),
    ...[decisionIn(disk.stable.log, tx) ?? []].flat(),
  ];
  const participants = world.processes.filter(isParticipant);
  const [decision, other] = new Set(world.processes.flatMap(decisionsOf));
  if (other !== undefined) {
    const isUndone = isConfirmed(asked) && participants.every((each) => decisionsOf(each)[0] === 'abort');
    // In 3PC, a coordinator that is cut off can commit alone. Its disk then still has the commit.
    const isOnDisk = world.processes.some(({ disk }) => decisionIn(disk.stable.log, tx) === 'commit');
    return { type: isUndone && !isOnDisk ? 'lost' : 'inconsistent' };
  }
  const isErased = ({ id }: CommitProcess): boolean => {
    const vote = events.findLast(({ process, type }) => process === id && type === 'vote');
    if (vote === undefined) return false;
    return wipedSince(past, vote.step).includes(id) || Number(lostRecord(past, tx, ['prepared'], id)?.step) > vote.step;
  };
  const erased = decision === 'commit' ? participants.filter(isErased).map(({ id }) => id) : [];
  if (erased.length > 0) return partlyGone(past, erased, participants.length);
  const count = blockedIn(world).filter((each) => participantOf(each)?.tx === tx).length;
  if (count > 0) return { type: 'blocked', count };
  // In 3PC, one abort settles nothing while a process with PreCommit can still commit by its timeout.
  // Nor does it after a loss of data, because the process that aborts may have voted Yes.
  const haveAllDecided = participants.every((each) => decisionsOf(each).length > 0);
  const mayCommit = (each: CommitProcess): boolean =>
    decisionsOf(each).length === 0 &&
    ((isOutsideAssumptions(past) && knowsOf(each, tx) && (isRunning(each) || !haveAllDecided)) ||
      events.some(
        ({ process, type, step }) =>
          process === each.id && type === 'precommit' && !hasStoppedSince(past, each.id, step),
      ));
  if (decision === 'abort' && asked.outcome?.type !== 'answered' && world.processes.some(mayCommit)) return null;
  if (decision !== undefined)
    return decision === 'commit' ? { type: 'tookEffect' } : { type: 'dropped', how: 'aborted' };
  return asked.outcome !== null && isForgotten(past, tx) ? { type: 'dropped' } : null;
}

const hasStoppedSince = ({ interventions }: CommitPast, id: ProcessId, since: StepIndex): boolean =>
  toArray(interventions).some(({ act, step }) => step > since && stopsProcess(act) && act.process === id);

/** A vote, a PreCommit, or a decision on which a process has acted. Its log can lack it: logs drop old records, and some are never forced. */
interface TransactionEvent {
  readonly process: ProcessId | null;
  readonly step: StepIndex;
  readonly type: string;
}

const eventTypes: Partial<Record<AtomicCommit['milestone'], string>> = {
  voted: 'vote',
  preCommitted: 'precommit',
  committed: 'commit',
  aborted: 'abort',
};

const eventsIn = foldSteps<AtomicCommit, { readonly byTransaction: PersistentMap<readonly TransactionEvent[]> }>(
  { byTransaction: null },
  (before, step) =>
    step.effects.reduce((known, effect) => {
      if (effect.type !== 'reach') return known;
      const type = effect.milestone === 'decided' ? String(effect.facts.decision) : eventTypes[effect.milestone];
      if (type === undefined) return known;
      const tx = String(effect.facts.tx);
      const events = [...(mapGet(known.byTransaction, tx) ?? []), { process: actorOf(step), step: step.index, type }];
      return { byTransaction: mapSet(known.byTransaction, tx, events) };
    }, before),
);
