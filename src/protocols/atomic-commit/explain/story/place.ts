import { lifeOf, type Place } from '../../../../engine/contract/story';
import type { World } from '../../../../engine/kernel/world';
import { placeCache, plainPlace } from '../../../shared/story';
import type { TransactionId } from '../../model/messages';
import { type CommitProcess, coordinatorOf, isParticipant, participantOf } from '../../model/processes';
import { decisionIn, hasRecord, type Stable, valueIn } from '../../model/records';
import type { AtomicCommit } from '../../model/state';
import { shownState, shownTransaction } from './newest';
import { decisionToken, precommitToken, say, token } from './parts';
import { blockedIn } from './standing';

const cached = placeCache<AtomicCommit>();

export function place(process: CommitProcess, world: World<AtomicCommit>): Place {
  const isBlocked = blockedIn(world).some(({ id }) => id === process.id);
  const tx = shownTransaction(process, world);
  return cached(process, [isBlocked, tx], () => placeNow(process, world, tx, isBlocked));
}

function placeNow(
  process: CommitProcess,
  world: World<AtomicCommit>,
  tx: TransactionId | null,
  isBlocked: boolean,
): Place {
  const { stable } = process.disk;
  const { rulesOff } = world.setup;
  const state = shownState(process, world) ?? '';
  return {
    ...plainPlace,
    group: process.kind,
    life: lifeOf(process),
    role: (participantOf(process)?.lock ?? null) === null ? 'plain' : 'locked',
    stance: isParticipant(process) ? participantStance(process, state, isBlocked) : coordinatorStance(process, state),
    kept: isParticipant(process) ? participantDisk(stable, tx) : coordinatorDisk(stable, tx, rulesOff),
  };
}

function participantStance(process: CommitProcess, state: string, isBlocked: boolean): Place['stance'] {
  const participant = participantOf(process);
  if (participant === null) return [];
  if (participant.lock !== null) {
    const leads = state === 'leading' || state === 'spreading' ? [say('stance.replaces')] : [];
    const readers = participant.readers.length > 0 ? [token('request', 'read')] : [];
    const words = (isBlocked ? ['blocked', 'asks'] : ['locked']).map((id) => say(`stance.${id}`));
    return [...words, ...leads, ...(participant.isCommittable ? [precommitToken] : []), ...readers];
  }
  return ['ready', 'aborting', 'committed', 'aborted'].includes(state) ? [say(`stance.${state}`)] : [];
}

/** What the coordinator does until the first answer comes. Then it waits. */
const asking: Readonly<Record<string, string>> = {
  ...{ collecting: 'asks', waiting: 'asks', canCommit: 'asks', recovering: 'asks' },
  ...{ preCommit: 'precommits', committed: 'commits', doCommit: 'commits', aborted: 'aborts' },
};
/** It has not decided until its disk has the decision. */
const writing = ['precommitting', 'committing', 'aborting'];

function coordinatorStance(process: CommitProcess, state: string): Place['stance'] {
  const coordinator = coordinatorOf(process);
  if (coordinator === null) return [];
  if (state === 'ended') return [say(coordinator.decision === 'commit' ? 'stance.committed' : 'stance.aborted')];
  const isVoting = state === 'waiting' || state === 'canCommit';
  const isAnswered = isVoting ? Object.keys(coordinator.votes).length > 0 : coordinator.acks.length > 0;
  if (writing.includes(state)) return [say('stance.writes')];
  return asking[state] === undefined ? [] : [say(`stance.${isAnswered ? 'waits' : asking[state]}`)];
}

function participantDisk({ log, balance }: Stable, tx: TransactionId | null): Place['kept'] {
  const decision = decisionIn(log, tx);
  const [undo, redo] = [valueIn(log, tx, 'undo'), valueIn(log, tx, 'redo')];
  if (decision !== null) return [say('kept.balance', { balance }), decisionToken(decision)];
  if (undo === null || redo === null) return [say('kept.balance', { balance })];
  // PreCommit is the newer record: with it, a participant can no longer abort alone.
  const promise = hasRecord(log, tx, 'precommit')
    ? [precommitToken]
    : hasRecord(log, tx, 'prepared')
      ? [token('entry', 'prepared')]
      : [];
  return [say('kept.undoRedo', { undo, redo }), ...promise];
}

/** The coordinator can decide without a record: presumed abort writes none. So its disk never says "undecided". */
function coordinatorDisk({ log }: Stable, tx: TransactionId | null, rulesOff: readonly string[]): Place['kept'] {
  // With all rules, no participant asks after the end. So only here does it matter that the record is gone.
  if (
    rulesOff.some((rule) => rule === 'decision-before-ack' || rule === 'acks-before-forgetting') &&
    hasRecord(log, tx, 'end')
  )
    return [say('kept.forgotten')];
  const decision = decisionIn(log, tx);
  if (decision !== null) return [decisionToken(decision)];
  if (hasRecord(log, tx, 'precommit')) return [precommitToken];
  return [say(hasRecord(log, tx, 'start', 'collecting') ? 'kept.begun' : 'kept.noRecord')];
}
