import type { Instant, ProcessId, StepIndex } from '../../../engine/kernel/ids';
import type { Trace } from '../../../engine/kernel/trace';
import { at, slice } from '../../../engine/kernel/vector';
import { processOf } from '../../../engine/kernel/world';
import type { SyncMode, ZooKeeper } from '../model/state';
import { contextOf } from './ensemble';

/** A leader that a quorum has accepted. */
export interface Leadership {
  readonly at: Instant;
  readonly step: StepIndex;
  readonly leader: ProcessId;
  readonly epoch: number;
}

/** Every established leader, in order. Winning an election is not enough: a quorum must acknowledge NEWLEADER. */
export function leaderships(trace: Trace<ZooKeeper>): readonly Leadership[] {
  const found: Leadership[] = [];
  for (const { milestone, process, facts, at: when, step } of slice(trace.milestones)) {
    if (milestone === 'serving') found.push({ at: when, step, leader: process, epoch: Number(facts.epoch) });
  }
  return found;
}

/** How the server's latest synchronization went. Null if it had none in this run. */
export function lastSyncMode(trace: Trace<ZooKeeper>, id: ProcessId): SyncMode | null {
  const role = contextOf(processOf(trace.head.world, id))?.role;
  if (role?.type === 'learner' && role.syncMode !== null) return role.syncMode;
  for (let i = trace.milestones.length - 1; i >= 0; i--) {
    const reached = at(trace.milestones, i);
    const mode = modes.find((name) => name === reached?.facts.mode);
    if (reached?.milestone === 'synced' && reached.process === id && mode !== undefined) return mode;
  }
  return null;
}
const modes: readonly SyncMode[] = ['DIFF', 'TRUNC', 'SNAP'];
