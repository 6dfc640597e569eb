import { milestoneOf } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { recipeLimits } from '../../model/recipes/limits';
import type { Service } from '../../model/state';

/** The limit at which a recipe has ended in this step, or null. */
export function exceededIn({ effects }: Step<Service>): string | null {
  for (const effect of effects) {
    const reached = milestoneOf(effect);
    const reason = reached?.milestone === 'ended' ? reached.facts.reason : null;
    if (reason === 'lines' || reason === 'characters')
      return `zookeeper.scenario.program.${reason} ${recipeLimits[reason]}`;
  }
  return null;
}
