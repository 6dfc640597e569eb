import type { Instant, StepIndex } from '../../../../engine/kernel/ids';
import type { Facts, Invariant, Violation } from '../../../../engine/kernel/protocol';
import { slice, type Vector } from '../../../../engine/kernel/vector';

export type Broken = Violation & { readonly step: StepIndex; readonly at: Instant };

/** An invariant. If it was broken at or before a step, this includes its first violation. */
export interface InvariantState extends Pick<Invariant, 'id' | 'source'> {
  readonly broken: { readonly step: StepIndex; readonly at: Instant; readonly facts: Facts } | null;
}

/**
 * The invariants at a step: first the broken ones, in the order in which they broke. Once broken, an invariant stays broken: after
 * that, the run no longer shows how the protocol should behave.
 */
export function invariantStates(
  invariants: readonly Invariant[],
  violations: Vector<Broken>,
  step: StepIndex,
): readonly InvariantState[] {
  const first = new Map<string, Broken>();
  for (const violation of slice(violations)) {
    if (violation.step > step) break;
    if (!first.has(violation.invariant)) first.set(violation.invariant, violation);
  }
  return invariants
    .map(({ id, source }) => ({ id, source, broken: first.get(id) ?? null }))
    .sort((a, b) => stepOf(a) - stepOf(b));
}

const stepOf = ({ broken }: InvariantState): number => broken?.step ?? Number.MAX_SAFE_INTEGER;
