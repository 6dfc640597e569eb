import type { ProcessId } from '../../../../kernel/ids';
import type { Facts } from '../../../../kernel/protocol';
import type { Claim } from '../../../../kernel/story';
import { at } from '../../../../kernel/vector';
import { nameIn, processOf } from '../../../../kernel/world';
import { about, claim, news } from '../../../shared/story';
import { termAt } from '../../model/log';
import { contextOf, stableOf } from '../cluster';
import type { Event } from './event';
import { say } from './say';

export const repairRules: readonly string[] = ['entry-missing', 'looks-further-back'];

/**
 * The entries that a leader has asked a server about and that are different there, the newest question first. A log that is only
 * too short does not count, unless the caller wants every refusal.
 */
export function conflictsOf(
  { past, step }: Pick<Event, 'past' | 'step'>,
  server: ProcessId,
  isEvery = false,
): readonly number[] {
  const found: number[] = [];
  for (let index = step.index; index >= 0; index--) {
    const { occurrence, effects } = at(past.steps, index) ?? step;
    const isAnswer = occurrence.type === 'event' && occurrence.process === server;
    for (const effect of effects) {
      if (effect.type === 'reach' && effect.milestone === 'leaderElected') return found;
      if (!isAnswer) continue;
      if (effect.type === 'send' && effect.message.type === 'Appended') return found;
      if (effect.type === 'because' && effect.rule === 'entry-missing' && (isEvery || effect.facts.own !== null))
        found.push(Number(effect.facts.index));
    }
  }
  return found;
}

/** A server has another entry before the new ones. However often it refuses, only the first time is news. */
export function refusedEntries(event: Event, facts: Facts): Claim | null {
  const { world, actor } = event;
  if (facts.own === null || conflictsOf(event, actor).length > 1) return null;
  const leader = Number(facts.from) as ProcessId;
  const name = nameIn(world, actor);
  return claim(say('claim.mismatch', { name, leader: nameIn(world, leader) }), news, {
    ...{ because: say('because.mismatch', { ...facts, name }), about: about(actor, leader) },
  });
}

/** After one or more refusals, the leader has found an entry that both logs have. */
export function stepsBack(event: Event, { from, next }: Facts): Claim | null {
  const { world, actor } = event;
  const server = Number(from) as ProcessId;
  const first = conflictsOf(event, server).length > 0 ? conflictsOf(event, server, true).at(-1) : undefined;
  const index = Number(next);
  const [own, other] = [contextOf(processOf(world, actor)), processOf(world, server)];
  if (first === undefined || index === 0 || own === null || other === undefined) return null;
  const term = termAt(own.stable.log, index);
  if (term === null || termAt(stableOf(other).log, index) !== term) return null;
  return claim(say('claim.stepsBack', { name: nameIn(world, actor), to: nameIn(world, server), index }), news, {
    ...{ because: say('because.stepsBack', { first }), about: about(actor, server) },
  });
}
