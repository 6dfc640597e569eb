import type { ProcessId } from '../../../../engine/kernel/ids';
import { arrivalIn, worldAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import type { Step } from '../../../../engine/kernel/trace';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { about } from '../../../shared/story';
import { sendersTo } from '../../../shared/upcoming';
import { votersOf } from '../../model/members';
import type { RaftMessage } from '../../model/messages';
import type { Raft } from '../../model/state';
import { contextOf, membersOf, stateOf } from '../cluster';
import type { Event } from './event';
import type { Claim } from './kinds';
import { isUp, reachedBy } from './overview';
import { claimOf, fact } from './say';

/** A card has room for so many names. */
const mostNames = 3;

/**
 * Without this rule, two lists of voters can each have a majority. Then the reader must know which server has which list. The
 * cluster of its counterexample is told alike with the rule, or the two runs would seem to differ from the beginning.
 */
export const canDiverge = ({ setup: { rulesOff, config, processes } }: World<Raft>): boolean =>
  rulesOff.includes('changes-after-own-commit') || (!config.catchUp && processes.length <= mostNames);

/** Whether each card shows its own list. */
export const showsLists = (world: World<Raft>): boolean => canDiverge(world) && world.processes.length <= mostNames;

const hasList = (message?: RaftMessage): boolean =>
  message?.type === 'AppendEntries' && message.entries.some(({ command }) => command.type === 'members');

export const bringsList = (step: Step<Raft>): boolean => hasList(arrivalIn(step)?.message);

/** A list that is still on its way can give a server another majority. */
export const isListDue = (world: World<Raft>): boolean =>
  canDiverge(world) && world.processes.some((each) => isUp(each) && sendersTo(world, each.id, hasList).length > 0);

const voterNames = (world: World<Raft>, id: ProcessId): readonly string[] =>
  votersOf(membersOf(world, id)).map((each) => nameIn(world, each));

/** A server has taken other voters from a message, or has refused them. */
export function toldList({ past, step, world, actor }: Event): Claim | null {
  const arrival = arrivalIn(step);
  if (!canDiverge(world) || !arrival) return null;
  const [name, from, names] = [nameIn(world, actor), nameIn(world, arrival.from), voterNames(world, actor)];
  const [old, term = 0] = [arrival.message.term, contextOf(processOf(world, actor))?.stable.term];
  const more = { about: about(actor), isKey: true } as const;
  if (old < term)
    return claimOf(
      'refusesList',
      actor,
      { name, from },
      {
        ...more,
        because: fact('because.refusesList', { name, old, term }),
      },
    );
  if (names.join() === voterNames(worldAt(past, step.index - 1), actor).join()) return null;
  const lacking = world.processes.filter(({ id }) => voterNames(world, id).join() !== names.join());
  const because =
    showsLists(world) && lacking.length > 0
      ? fact('because.lackList', { name, count: lacking.length, names: lacking.map(({ id }) => nameIn(world, id)) })
      : fact('because.listed', { name, names });
  return claimOf('getsList', actor, { name, from }, { ...more, because });
}

/** A vote while the servers disagree about the voters. */
export function toldListVote({ world, actor }: Event, candidate: ProcessId, term: number): Claim | null {
  const server = processOf(world, candidate);
  if (!canDiverge(world) || stateOf(server) !== 'candidate' || contextOf(server)?.stable.term !== term) return null;
  const [name, names] = [nameIn(world, candidate), voterNames(world, candidate)];
  if (world.processes.every(({ id }) => voterNames(world, id).join() === names.join())) return null;
  return claimOf(
    'votesIn',
    actor,
    { voter: nameIn(world, actor), name, term },
    {
      ...{ because: fact('because.listed', { name, names }), about: about(actor, candidate), isKey: true },
    },
  );
}

/** Whom a candidate misses. A server that it reaches may have no vote in its list. */
export function whomMissed(world: World<Raft>, id: ProcessId): Sentence {
  const reached = reachedBy(world, id).map((each) => nameIn(world, each));
  const names = voterNames(world, id);
  return fact('because.misses', { names, missed: names.filter((each) => !reached.includes(each)) });
}
