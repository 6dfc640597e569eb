import type { Sentence } from '../../../../engine/kernel/sentence';
import { isRunning, type World } from '../../../../engine/kernel/world';
import { coordinatorOf, isInDoubt, isParticipant, participantOf, placeOf } from '../../model/processes';
import type { AtomicCommit } from '../../model/state';
import { say } from './parts';

/** Whether rows are locked. This is what a transaction costs the others. */
export function period({ processes }: World<AtomicCommit>): Sentence {
  const isLocked = processes.some((process) =>
    isRunning(process) ? (participantOf(process)?.lock ?? null) !== null : isParticipant(process) && isInDoubt(process),
  );
  if (isLocked) return say('period.locked');
  const coordinator = processes.find((process) => coordinatorOf(process) !== null);
  return say(`period.${busy[placeOf(coordinator) ?? ''] ?? 'free'}`);
}
/** What the coordinator does in these states. */
const busy: Readonly<Record<string, string>> = {
  ...{ collecting: 'asks', waiting: 'asks', canCommit: 'asks', preCommit: 'precommits' },
};
