import type { ProcessId } from '../../../../kernel/ids';
import { arrivalIn, worldAt } from '../../../../kernel/run';
import type { Claim } from '../../../../kernel/story';
import type { Step } from '../../../../kernel/trace';
import { nameIn, processOf, type World } from '../../../../kernel/world';
import { about, claim, news } from '../../../shared/story';
import { sendersTo } from '../../../shared/upcoming';
import { votersOf } from '../../model/members';
import type { RaftMessage } from '../../model/messages';
import type { Raft } from '../../model/state';
import { contextOf, membersOf, stateOf } from '../cluster';
import type { Event } from './event';
import { isUp } from './overview';
import { say } from './say';

/** Without this rule, two lists of voters can each have a majority. Then the reader must know which server has which list. */
export const canDiverge = ({ setup }: World<Raft>): boolean => setup.rulesOff.includes('changes-after-own-commit');

const hasList = (message?: RaftMessage): boolean =>
  message?.type === 'AppendEntries' && message.entries.some(({ command }) => command.type === 'members');

export const bringsList = (step: Step<Raft>): boolean => hasList(arrivalIn(step)?.message);

/** A list that is still on its way can give a server another majority. */
export const isListDue = (world: World<Raft>): boolean =>
  canDiverge(world) && world.processes.some((each) => isUp(each) && sendersTo(world, each.id, hasList).length > 0);

const voterNames = (world: World<Raft>, id: ProcessId): readonly string[] =>
  votersOf(membersOf(world, id)).map((each) => nameIn(world, each));

/** A follower has taken other voters from a message. */
export function toldList({ past, step, world, actor }: Event): Claim | null {
  const from = arrivalIn(step)?.from;
  if (!canDiverge(world) || from === undefined) return null;
  const names = voterNames(world, actor);
  if (names.join() === voterNames(worldAt(past, step.index - 1), actor).join()) return null;
  const name = nameIn(world, actor);
  return claim(say('claim.getsList', { name, from: nameIn(world, from) }), news, {
    ...{ because: say('because.listed', { name, names }), about: about(actor), isKey: true },
  });
}

/** A vote while the servers disagree about the voters. */
export function toldListVote({ world, actor }: Event, candidate: ProcessId, term: number): Claim | null {
  const server = processOf(world, candidate);
  if (!canDiverge(world) || stateOf(server) !== 'candidate' || contextOf(server)?.stable.term !== term) return null;
  const [name, names] = [nameIn(world, candidate), voterNames(world, candidate)];
  if (world.processes.every(({ id }) => voterNames(world, id).join() === names.join())) return null;
  return claim(say('claim.votesIn', { voter: nameIn(world, actor), name, term }), news, {
    ...{ because: say('because.listed', { name, names }), about: about(actor, candidate), isKey: true },
  });
}
