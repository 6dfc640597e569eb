import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { at } from '../../../../engine/kernel/vector';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import { about } from '../../../shared/story';
import { termAt } from '../../model/log';
import { contextOf, stableOf } from '../cluster';
import { entryOn } from './entry-name';
import type { Event } from './event';
import type { Claim } from './kinds';
import { claimOf, fact } from './say';

export const repairRules: readonly string[] = ['entry-missing', 'looks-further-back'];

interface Refusal {
  readonly index: number;
  /** The server has another entry there. Otherwise its log is only too short. */
  readonly isConflict: boolean;
}

/** The entries that a leader has asked a server about in vain, the newest question first. */
function refusalsOf({ past, step }: Pick<Event, 'past' | 'step'>, server: ProcessId): readonly Refusal[] {
  const found: Refusal[] = [];
  for (let index = step.index; index >= 0; index--) {
    const { occurrence, effects } = at(past.steps, index) ?? step;
    const isAnswer = occurrence.type === 'event' && occurrence.process === server;
    for (const effect of effects) {
      if (effect.type === 'reach' && effect.milestone === 'leaderElected') return found;
      if (!isAnswer) continue;
      if (effect.type === 'send' && effect.message.type === 'Appended') return found;
      if (effect.type === 'because' && effect.rule === 'entry-missing')
        found.push({ index: Number(effect.facts.index), isConflict: effect.facts.own !== null });
    }
  }
  return found;
}

export const conflictsOf = (event: Pick<Event, 'past' | 'step'>, server: ProcessId): readonly Refusal[] =>
  refusalsOf(event, server).filter(({ isConflict }) => isConflict);

/** A server has another entry before the new ones. However often it refuses, only the first time is news. */
export function refusedEntries(event: Event, facts: Facts): Claim | null {
  const { world, actor } = event;
  if (facts.own === null || conflictsOf(event, actor).length > 1) return null;
  const leader = Number(facts.from) as ProcessId;
  const name = nameIn(world, actor);
  const index = Number(facts.index);
  return claimOf(
    'mismatch',
    actor,
    { name, leader: nameIn(world, leader) },
    {
      ...{ because: fact('because.mismatch', { ...facts, name }), about: about(actor, leader) },
      entries: [
        entryOn(actor, { index, term: Number(facts.own) }),
        entryOn(leader, { index, term: Number(facts.term) }),
      ],
    },
  );
}

/** After one or more refusals, the leader has found an entry that both logs have. */
export function stepsBack(event: Event, { from, next }: Facts): Claim | null {
  const { world, actor } = event;
  const server = Number(from) as ProcessId;
  const refusals = refusalsOf(event, server);
  const first = refusals.some(({ isConflict }) => isConflict) ? refusals.at(-1)?.index : undefined;
  const index = Number(next);
  const [own, other] = [contextOf(processOf(world, actor)), processOf(world, server)];
  if (first === undefined || index === 0 || own === null || other === undefined) return null;
  const term = termAt(own.stable.log, index);
  if (term === null || termAt(stableOf(other).log, index) !== term) return null;
  return claimOf(
    'stepsBack',
    actor,
    { name: nameIn(world, actor), to: nameIn(world, server), index },
    {
      ...{ because: fact('because.stepsBack', { first }), about: about(actor, server) },
      entries: [actor, server].map((id) => entryOn(id, { index, term })),
    },
  );
}
