import type { Fate } from '../../../engine/contract/receipt';
import { assert } from '../../../engine/kernel/assert';
import { isOutsideAssumptions } from '../../../engine/kernel/assumptions';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { worldAt } from '../../../engine/kernel/run';
import type { Step, Trace } from '../../../engine/kernel/trace';
import { at, lowerBound, slice, toArray } from '../../../engine/kernel/vector';
import {
  type ClientRequest,
  isRunning,
  nameIn,
  type Outcome,
  type Process,
  processOf,
} from '../../../engine/kernel/world';

const processesBefore = new WeakMap<object, unknown>();

/** The process that acts in a step, just before it. That can take a replay, so it is cached. */
export function actorBefore<P extends ProtocolTypes>(past: Trace<P>, index: number, actor: ProcessId): Process<P> {
  const step = at(past.steps, index) as Step<P>;
  if (!processesBefore.has(step)) processesBefore.set(step, processOf(worldAt(past, index - 1), actor));
  return processesBefore.get(step) as Process<P>;
}

/** The target of a request in the last step in which the client waited. Until then it remembers where it has put the request. */
export const targetWhileWaiting = <P extends ProtocolTypes>(
  past: Trace<P>,
  { target, outcome }: ClientRequest<P>,
): Process<P> | undefined =>
  outcome === null ? processOf(past.head.world, target) : actorBefore(past, outcome.step, target);

/** The step in which the target has handled a request. A paused one does that when it resumes. */
export function handlingOf<P extends ProtocolTypes>(
  { steps }: Trace<P>,
  { id, step, outcome }: ClientRequest<P>,
): Step<P> | null {
  for (const each of slice(steps, step, outcome === null ? steps.length : outcome.step + 1)) {
    const event = each.occurrence.type === 'event' ? each.occurrence.event : null;
    if (each.index === step ? each.effects.length > 0 : event?.kind === 'request' && event.id === id) return each;
  }
  return null;
}

/** The processes whose disks were erased after a step. */
export const wipedSince = <P extends ProtocolTypes>({ interventions }: Trace<P>, first: number): readonly ProcessId[] =>
  toArray(
    interventions,
    lowerBound(interventions, ({ step }) => step > first),
  ).flatMap(({ act }) => (act.type === 'wipe' ? act.process : []));

/** The fate of a request whose part is gone at some processes. If it is gone at all of its `parts`, nothing is left of it. */
export function partlyGone<P extends ProtocolTypes>(past: Trace<P>, goneAt: readonly ProcessId[], parts: number): Fate {
  const [first] = goneAt;
  assert(first !== undefined, 'a process has lost its part');
  if (goneAt.length === parts) return { type: 'dropped' };
  return { type: 'partlyLost', name: nameIn(past, first), count: goneAt.length };
}

/** A write that the newest committed log lacks. */
interface MissingWrite<P extends ProtocolTypes> {
  /** Whether its client has got an OK. Then its absence is a loss, whatever happens later. */
  readonly isConfirmed: boolean;
  /** Whether any memory, disk or message still has it. */
  hasCopy(): boolean;
  isInLog(server: Process<P>): boolean;
}

/**
 * The fate of a write that the protocol's rules keep from ever committing. Outside its assumptions, any copy can bring the write back,
 * so the outcome is open. While a running server has it, its card still shows it.
 */
export function ruledOut<P extends ProtocolTypes>(past: Trace<P>, write: MissingWrite<P>): Fate | null {
  if (!write.isConfirmed && isOutsideAssumptions(past) && write.hasCopy()) return null;
  return past.head.world.processes.some((each) => isRunning(each) && write.isInLog(each))
    ? { type: 'dropped', how: 'stillInLog' }
    : { type: 'dropped' };
}

/** Whether the client has got an answer without an error. */
export const isConfirmed = ({ outcome }: { readonly outcome: Outcome<Answering> | null }): boolean =>
  outcome?.type === 'answered' && outcome.result.error === null;

interface Answering extends ProtocolTypes {
  result: { readonly error: string | null };
}
