import type { Annotator } from '../contract/annotator';
import type { Portrait } from '../contract/describe';
import { oncePer } from '../kernel/once-per';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Step, Trace } from '../kernel/trace';
import { at, slice } from '../kernel/vector';
import type { Exchange } from './exchange-types';
import { type Reading, readStep } from './read-step';
import { findOrAdd } from './recent';
import { contextsOf, worldsOf } from './step-context';

interface Branch extends Reading {
  readonly portrait: Portrait<ProtocolTypes>;
  readonly read: Step<ProtocolTypes>[];
}

const branchesOf = oncePer((_setup: object): Branch[] => []);

/** Who tells whom what in the first `length` steps of a run. It reads only the steps that no earlier call has read. */
export function exchangeOf<P extends ProtocolTypes>(
  trace: Trace<P>,
  portrait: Portrait<P>,
  annotator?: Annotator<P>,
  length?: number,
): Exchange;
export function exchangeOf(
  trace: Trace<ProtocolTypes>,
  portrait: Portrait<ProtocolTypes>,
  annotator?: Annotator<ProtocolTypes>,
  length: number = trace.steps.length,
): Exchange {
  const branch = findOrAdd(
    branchesOf(trace.setup),
    (known) => known.portrait === portrait && known.annotator === annotator && agrees(known, trace),
    (): Branch => ({ portrait, annotator, read: [], steps: [], ended: new Set(), said: new Map() }),
  );
  const worlds = worldsOf(trace);
  const contextOf = contextsOf(trace, worlds);
  for (const step of slice(trace.steps, branch.steps.length, length)) {
    branch.steps.push(readStep(branch, { trace, portrait, worlds }, step, contextOf(step)));
    branch.read.push(step);
  }
  return {
    trace,
    steps: branch.steps,
    length: Math.min(length, trace.steps.length),
    sharedLane: annotator?.sharedLane,
    laneTitle: annotator?.laneTitle,
  };
}

/** Versions of a run that share a step also share all steps before it. */
function agrees({ read }: Branch, { steps }: Trace<ProtocolTypes>): boolean {
  const last = Math.min(read.length, steps.length) - 1;
  return read[last] === at(steps, last);
}
