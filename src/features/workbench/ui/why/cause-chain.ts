import type { StepIndex } from '../../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import type { Step } from '../../../../engine/kernel/trace';
import { at, type Vector } from '../../../../engine/kernel/vector';

/** The causes of a step, nearest first. The last one is an act of the user or the start of a process. */
export function causesOf(steps: Vector<Step<ProtocolTypes>>, index: StepIndex): readonly Step<ProtocolTypes>[] {
  const causeOf = (step?: Step<ProtocolTypes>) => (step?.cause == null ? undefined : at(steps, step.cause));
  const causes: Step<ProtocolTypes>[] = [];
  for (let step = causeOf(at(steps, index)); step !== undefined; step = causeOf(step)) causes.push(step);
  return causes;
}
