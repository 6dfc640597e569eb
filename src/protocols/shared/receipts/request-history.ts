import type { Fate } from '../../../engine/contract/receipt';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { worldAt } from '../../../engine/kernel/run';
import type { Step, Trace } from '../../../engine/kernel/trace';
import { at, lowerBound, slice, toArray } from '../../../engine/kernel/vector';
import { type ClientRequest, isRunning, type Process, processOf, type World } from '../../../engine/kernel/world';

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

/** The fate of a committed transaction that has lost a part of its changes. */
export const partlyGone = <P extends ProtocolTypes>({ outcome }: ClientRequest<P>): Fate => ({
  type: outcome?.type === 'answered' ? 'lost' : 'inconsistent',
});

/** The fate of a write that can no longer commit. While a running server has it, its card still shows it. */
export const ruledOut = <P extends ProtocolTypes>(world: World<P>, hasIt: (server: Process<P>) => boolean): Fate =>
  world.processes.some((each) => isRunning(each) && hasIt(each))
    ? { type: 'dropped', how: 'stillInLog' }
    : { type: 'dropped' };
