import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { nameIn, type World } from '../../../../engine/kernel/world';
import { about } from '../../../shared/story';
import type { RaftRule } from '../../model/rules';
import type { Raft } from '../../model/state';
import { newcomersOf } from '../cluster';
import { toldMembers } from './entry-claims';
import type { Event } from './event';
import type { Claim } from './kinds';
import { claimOf, fact, say } from './say';

export const copyFirst = (world: World<Raft>, ids: readonly ProcessId[]): Claim =>
  claimOf('copiesFirst', ids[0] ?? null, namesOf(world, ids), {
    ...{ because: fact('because.copiesFirst'), about: about(...ids), chapter: say('chapter.members') },
    staysTrue: (later) => later.processes.some(({ id }) => newcomersOf(later, id).length > 0),
  });

const namesOf = (world: World<Raft>, ids: readonly ProcessId[]): Facts => ({
  ...{ names: ids.map((id) => nameIn(world, id)), count: ids.length },
});

/** How a leader decides about new voters. */
export const newcomerRules: readonly string[] = [
  ...(['newcomers-ready', 'round-was-slow', 'newcomers-given-up'] satisfies RaftRule[]),
];

export function toldNewcomers({ world, actor }: Event, rule: string, facts: Facts): Claim {
  const ids = facts.voters as readonly ProcessId[];
  const values = { name: nameIn(world, actor), ...namesOf(world, ids) };
  const more = { about: about(actor, ...ids) };
  if (rule === 'newcomers-ready') return toldMembers(world, actor);
  return rule === 'round-was-slow'
    ? claimOf('nextRound', ids[0] ?? null, values, { ...more, because: fact('because.nextRound') })
    : claimOf('notAdded', actor, values, { ...more, because: fact(`because.notAdded.${facts.reason}`) });
}
