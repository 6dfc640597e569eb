import { processOf, type World } from '../../../../engine/kernel/world';
import { commonWait, type Wait } from '../../../shared/faults/wait';
import type { Faults } from '../../../shared/faults/with-faults';
import {
  askedBy,
  type CommitProcess,
  canReach,
  contextOf,
  coordinatorOf,
  decisionAt,
  isBlocked,
  missingLast,
  placeOf,
} from '../../model/processes';
import type { AtomicCommit } from '../../model/state';
import { timeouts } from './awaited';

export const faults: Faults<AtomicCommit> = {
  waitIn: (world) => commonWait(world.processes.flatMap((each) => outcomeWait(world, each) ?? [])) ?? ackWait(world),
  timeouts,
  keeps: ['blocked', 'blocked.vain', 'awaitsLast', 'readWaits'],
  repeats: ['COMMIT', 'ROLLBACK', 'doCommit', 'Abort'],
  questions: ['DECISION-REQUEST'],
};

function outcomeWait(world: World<AtomicCommit>, process: CommitProcess): Wait | null {
  const context = contextOf(process);
  if (context === null || !isBlocked(world, process)) return null;
  const { coordinator, variant } = context.config;
  const asked = variant === 'skeen' ? missingLast(world, process) : askedBy(context);
  const absent = asked.filter((id) => !canReach(world, process.id, id));
  // The coordinator can always end the doubt. In Skeen's protocol it can be in doubt itself.
  const awaited = variant !== 'skeen' && absent.includes(coordinator) ? [coordinator] : absent;
  return { who: [process.id], awaited, missing: null, wants: 'outcome' };
}

function ackWait(world: World<AtomicCommit>): Wait | null {
  const process = processOf(world, world.setup.config.coordinator);
  const context = coordinatorOf(process);
  if (context === null || process?.status !== 'up' || decisionAt(placeOf(process)) === null) return null;
  const awaited = context.told.filter((id) => !context.acks.includes(id) && !canReach(world, process.id, id));
  return { who: [process.id], awaited, missing: awaited.length, wants: 'ack' };
}
