import type { Cause } from '../../../../engine/contract/cause';
import { contestRows } from '../../../../engine/contract/contest';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { arrivalIn } from '../../../../engine/kernel/run';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { contestCause } from '../../../shared/contest-cause';
import type { Raft } from '../../model/state';
import { type Server, stableOf, stateOf, termOf } from '../cluster';
import { type Event, isOneLeaderATerm } from './event';
import { say } from './say';

/** Why a server has no vote for a candidate, by default for any other of its term. Undefined if there is none. */
export function votedCause(world: World<Raft>, voter: ProcessId, candidate?: ProcessId): Cause | undefined {
  const { term, votedFor } = stableOf(processOf(world, voter) as Server);
  const isRival = (each: Server): boolean =>
    each.id !== votedFor && stateOf(each) === 'candidate' && termOf(each) === term;
  const refused = candidate ?? world.processes.find(isRival)?.id;
  if (votedFor === null || refused === undefined || !isOneLeaderATerm(world)) return undefined;
  const name = nameIn(world, votedFor);
  const line = [say('cause.voted'), name];
  const note = say('cause.noVoteLeft', { term, name: nameIn(world, refused) });
  return { process: voter, lines: [[...line, note], line, [say('cause.voted.short'), name]] };
}

/** If a refusal tells a candidate of a newer term, that term was its reason. */
export function newerTermCause({ step, world, actor }: Event, before: World<Raft>): Cause | undefined {
  const arrival = arrivalIn(step);
  if (arrival?.message.type !== 'Vote') return undefined;
  const rows = contestRows([[say('cause.term'), arrival.message.term, termOf(processOf(before, actor) as Server)]]);
  const contest = { winner: nameIn(world, arrival.from), loser: nameIn(world, actor), rows };
  return contestCause(arrival.from, contest, [say('cause.tooLate')]);
}
