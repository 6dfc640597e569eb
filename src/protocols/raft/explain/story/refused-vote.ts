import { contestRows } from '../../../../engine/contract/contest';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { arrivalIn } from '../../../../engine/kernel/run';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import { contestCause } from '../../../shared/contest-cause';
import { about } from '../../../shared/story';
import { lastPosition } from '../../model/log';
import { type Server, stableOf, stateOf } from '../cluster';
import { keepFailing } from './campaign-claims';
import { entryOn } from './entry-name';
import type { Event } from './event';
import type { Claim } from './kinds';
import { claimOf, fact, say } from './say';

/** A server has a newer log than a candidate. */
export function refusedVote(refusal: Event, facts: Facts): Claim | null {
  const { step, world, actor } = refusal;
  if (keepFailing(refusal, Number(facts.from) as ProcessId) !== null) return null;
  // A repeated request can come after the vote.
  if (facts.votedFor === facts.from) return null;
  // A late one can come after the entries that its sender has written as the leader.
  if (stateOf(processOf(world, Number(facts.from) as ProcessId)) === 'leader') return null;
  const asks = arrivalIn(step)?.message.type === 'PreVote' ? 'first' : 'now';
  const values = { ...facts, asks, voter: nameIn(world, actor), name: nameIn(world, Number(facts.from) as ProcessId) };
  const kind = facts.index === 0 ? 'empty' : facts.term === facts.ownTerm ? 'shorter' : 'older';
  const contest = {
    winner: values.voter,
    loser: values.name,
    rows: contestRows([
      [say('contest.term'), Number(facts.ownTerm), Number(facts.term)],
      [say('contest.index'), Number(facts.ownIndex), Number(facts.index)],
    ]),
  };
  return claimOf('refuses', actor, values, {
    ...{ because: fact(`because.refuses.${kind}`, values), about: about(actor, Number(facts.from) as ProcessId) },
    contest,
    cause: contestCause(actor, contest, [say('cause.newerLog'), say('cause.sameTerm')], say('cause.log')),
    entries: [
      entryOn(actor, lastPosition(stableOf(processOf(world, actor) as Server).log)),
      entryOn(Number(facts.from) as ProcessId, { index: Number(facts.index), term: Number(facts.term) }),
    ],
  });
}
