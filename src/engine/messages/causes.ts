import type { StepIndex } from '../kernel/ids';
import { at } from '../kernel/vector';
import type { Exchange } from './exchange-types';

/** A step, the step that caused it, and so on. A message that an act has dropped leads back to its sender. */
export function causesOf({ trace, steps }: Exchange, index: number): ReadonlySet<StepIndex> {
  const chain = new Set<StepIndex>();
  for (let step = at(trace.steps, index); step !== undefined;) {
    const dropped = chain.size === 0 ? steps[index]?.arrivals[0]?.send.step : undefined;
    chain.add(step.index);
    step = at(trace.steps, step.cause ?? dropped ?? -1);
  }
  return chain;
}
