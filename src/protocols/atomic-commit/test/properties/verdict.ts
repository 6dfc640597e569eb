import { toArray } from '../../../../engine/kernel/vector';
import { mend, run } from '../../../shared/test/chaos';
import { isSettled } from '../../explain/dialect/settled';
import { isBlocked, isInDoubt } from '../../model/processes';
import type { CommitTrace } from './chaos';

export const brokenIn = ({ violations }: CommitTrace): readonly string[] =>
  toArray(violations).map(({ invariant }) => invariant);

/** Repairs everything and runs long enough for every timer to fire a few times. */
export const recovered = (trace: CommitTrace): CommitTrace => run(mend(trace), 3000);

/** Runs long enough for every timer, without a repair. */
export const unrepaired = (trace: CommitTrace): CommitTrace => run(trace, 1000);

export const doubtful = ({ head: { world } }: CommitTrace): readonly string[] =>
  world.processes.filter((process) => process.status === 'up' && isInDoubt(process)).map(({ id }) => `P${id}`);

export const blockedIn = ({ head: { world } }: CommitTrace): readonly string[] =>
  world.processes.filter((process) => isBlocked(world, process)).map(({ id }) => `P${id}`);

/** After a repair, every process must decide (AC5). Returns what is still open, as sentences. */
export const undone = (trace: CommitTrace): readonly string[] => [
  ...doubtful(trace).map((name) => `${name} is still in doubt`),
  ...(isSettled(trace) ? [] : ['the run is not settled']),
];
