import type { ProcessId, RequestId } from '../../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import { actorOf } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { toArray } from '../../../../engine/kernel/vector';
import { isRunning, nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { about } from '../../../shared/story';
import type { Claim } from './kinds';
import { factClaim } from './say';

/** The requests that had waited at a server until the step that made this world, and get no answer. The oldest comes first. */
export const lostRequests = <P extends ProtocolTypes>(
  { requests, now }: World<P>,
  server: ProcessId,
): readonly RequestId[] =>
  toArray(requests).flatMap(({ id, target, at, outcome }) =>
    target === server && outcome?.type === 'lost' && outcome.at === now && at < now ? id : [],
  );

/** Says in the headline that a server leaves requests unanswered in this step. Null if it leaves none. */
export function lostRequestsClaim<P extends ProtocolTypes>(step: Step<P>, world: World<P>): Claim | null {
  const actor = actorOf(step);
  if (actor === null) return null;
  const count = lostRequests(world, actor).length;
  if (count === 0) return null;
  const stepsDown = step.effects.some((effect) => effect.type === 'because' && effect.rule === 'quorum-lost');
  const death = step.occurrence.type === 'act' && step.occurrence.act.type === 'die' ? 'losesPower' : 'dies';
  const how = !isRunning(processOf(world, actor)) ? death : stepsDown ? 'stepsDown' : 'other';
  return factClaim('dropsRequest', actor, { name: nameIn(world, actor), how, count }, { about: about(actor) });
}
