import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { at, toArray } from '../../../../engine/kernel/vector';
import { hasCutLink, nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { unusual } from '../../../shared/key-sentences';
import { about } from '../../../shared/story';
import { everyone, isVoter, votersOf } from '../../model/members';
import type { Raft } from '../../model/state';
import { membersOf, stableOf, stateOf, termOf } from '../cluster';
import { type Event, isOneLeaderATerm, unlessOff } from './event';
import type { Claim } from './kinds';
import { areEnough, isDeaf, overviewOf, reachesMajority } from './overview';
import { votedCause } from './refusal-causes';
import { claimOf, fact, say } from './say';
import { aboutRemoved, futility, remedy, split, whyVain } from './situation';
import { whileCampaigns, whileLeads } from './stays-true';
import { isTooSlow } from './timeouts';

/** The page does not say that a timer has a shorter time left. The next claim says what the server does then. */
const shortestTimer = 1000;

/** Whether a new time for a timer is worth a claim. An election timeout that chance could have chosen too is not. */
export const isNewsTimer = (
  { setup }: World<Raft>,
  { timer, after }: { readonly timer: string; readonly after: number },
): boolean =>
  after >= shortestTimer && !(timer === 'electionTimeout' && after >= setup.config.electionTimeout[0] * 1000);

export function toldCampaign(event: Event, term: number): Claim | null {
  const { step, world, actor } = event;
  const { members, leader } = overviewOf(world);
  const values = { name: nameIn(world, actor), term };
  const more = { about: about(actor), staysTrue: whileCampaigns(actor, term) };
  const inviter = step.effects.find((effect) => effect.type === 'because' && effect.rule === 'told-to-campaign');
  if (inviter?.type === 'because') {
    const because = unusual(fact('because.asked', { leader: nameIn(world, Number(inviter.facts.from) as ProcessId) }));
    return claimOf('campaigns', actor, values, { ...more, because, chapter: say('chapter.campaign') });
  }
  const change = leader?.context.stable.log.memberships.at(-1);
  const isDecided = change !== undefined && leader !== null && change.index <= leader.context.commitIndex;
  // A learner can vote by a change in its own log that the leader does not have. Nobody has removed it.
  if (isDecided && !everyone(members).includes(actor))
    return claimOf('removed', actor, values, {
      ...more,
      // Servers that a forced list has left out can be a majority of the old list.
      says: { ...say('claim.removed', values), statedId: null },
      because: say('because.removed'),
      next: aboutRemoved(world),
    });
  const failing = keepFailing(event, actor);
  if (failing !== null) return failing;
  // Only candidates that can both win can split the votes.
  const isRival = world.processes.some(
    (each) =>
      each.id !== actor && stateOf(each) === 'candidate' && termOf(each) === term && reachesMajority(world, each.id),
  );
  const before = triedBefore(event);
  const last = before.findLast(({ process }) => process === actor);
  const cause = whyVain(world, actor);
  // If nothing has changed since its last attempt, the page has already said why it fails.
  const isKnown = last !== undefined && last.step > lastActBefore(event) && !isDeaf(world, actor);
  const vain = cause !== null && isKnown ? unusual(fact('because.tooFew')) : cause;
  if (isRival && isVoter(members, actor) && vain === null && world.processes.every((each) => termOf(each) <= term))
    return toldRival(world, actor, term);
  const { preVote, checkQuorum } = world.setup.config;
  // The dissertation (section 9.6) never lets a server agree to replace a leader that it hears. etcd does so only with check-quorum.
  const isUnprotected = preVote && !checkQuorum && leader !== null && reachesMajority(world, leader.id);
  const unprotected = isUnprotected ? unusual(say('because.unprotected')) : null;
  // After a pre-vote, the first one to ask for votes is not always the one that has lost patience first.
  const first = before.length === 0 && !preVote && isNewTerm(event, term) ? 'yes' : 'no';
  const attempt = { ...values, ...futility(world, actor) };
  return claimOf(last === undefined ? 'campaigns' : 'again', actor, attempt, {
    ...{ ...more, chapter: say('chapter.campaign') },
    because:
      (cause && membersOf(world, actor).outgoing.length === 0 ? ownList(world, actor, 'vain') : null) ??
      vain ??
      unprotected ??
      (last?.facts.term === term - 1 ? lostTerm(world, actor, term - 1) : null) ??
      ownList(world, actor, 'able') ??
      (isHurried(event) ? unusual(fact('because.hurried')) : unlessOff(world, 'campaigns', { first })),
    next: vain && remedy(world),
    terms: [say('term.roles')],
  });
}

/** Null if no vote can come in time. Then the timeout tells why the term fails, and rivals make no difference. */
function toldRival(world: World<Raft>, id: ProcessId, term: number): Claim | null {
  if (isTooSlow(world, processOf(world, id))) return null;
  const values = { name: nameIn(world, id), term };
  const backersOf = (candidate: ProcessId): readonly ProcessId[] =>
    world.processes.flatMap((each) => {
      const { term: newest, votedFor } = each.disk.stable;
      return newest === term && votedFor === candidate ? each.id : [];
    });
  const winner = world.processes.find((each) => areEnough(membersOf(world, each.id), backersOf(each.id)));
  const isLate = winner !== undefined && isOneLeaderATerm(world);
  const risk = split(world) === null ? unlessOff(world, 'rivals', values) : null;
  return claimOf('rivals', id, values, {
    about: about(id),
    staysTrue: whileCampaigns(id, term),
    because: isLate ? say('because.tooLate', { term, first: nameIn(world, winner.id) }) : risk,
    cause: votedCause(world, id),
  });
}

/** A candidate could not win its last term, because too many votes were gone. */
function lostTerm(world: World<Raft>, id: ProcessId, old: number): Sentence | null {
  const free = world.processes.flatMap((each) => {
    const { term, votedFor } = stableOf(each);
    return term === old && votedFor !== null && votedFor !== id ? [] : [each.id];
  });
  const isLost = isOneLeaderATerm(world) && !areEnough(membersOf(world, id), free);
  return isLost ? unusual(say('because.lostTerm', { old })) : null;
}

/** The page counts other voters than this candidate, which could be one that was removed. */
function ownList(world: World<Raft>, id: ProcessId, kind: 'vain' | 'able'): Sentence | null {
  const own = votersOf(membersOf(world, id));
  const differs = (voters: readonly ProcessId[]): boolean => voters.join() !== own.join();
  const hasOther = world.processes.some((each) => differs(votersOf(membersOf(world, each.id))));
  return hasOther && differs(overviewOf(world).voters)
    ? unusual(fact('because.ownList', { count: own.length, kind }))
    : null;
}

/** A server that has missed an election can ask for a term that others have begun before it. */
const isNewTerm = ({ past, step, world, actor }: Event, term: number): boolean =>
  world.processes.every((each) => each.id === actor || termOf(each) < term) &&
  !toArray(past.milestones).some(
    (each) => each.milestone === 'campaigned' && each.step < step.index && Number(each.facts.term) >= term,
  );

/** The page tells so many elections that a cut makes fail. One claim stands for all later ones. */
const toldFailures = 2;

export function keepFailing(event: Event, candidate: ProcessId): Claim | null {
  const { past, step, world } = event;
  const { leader } = overviewOf(world);
  if (leader === null || !hasCutLink(world) || !reachesMajority(world, leader.id) || reachesMajority(world, candidate))
    return null;
  const fault = toArray(past.interventions).findLast((each) => each.step < step.index && each.act.type !== 'request');
  if (triedBefore(event).filter((each) => each.step > (fault?.step ?? -1)).length < toldFailures) return null;
  const values = { name: nameIn(world, leader.id) };
  return claimOf(
    'keepFailing',
    null,
    {},
    {
      ...{ because: say('because.stillLeads', values), chapter: say('chapter.leads', values) },
      about: about(leader.id),
      next: remedy(world),
      staysTrue: whileLeads(leader.id),
    },
  );
}

/** Whether the user has just ended the election timeout. The page may have said how long the servers wait for a dead leader. */
function isHurried({ past, step, actor }: Event): boolean {
  const act = toArray(past.interventions).findLast(
    (each) => each.step < step.index && each.act.type === 'timer' && each.act.process === actor,
  );
  const hasLed = toArray(past.milestones).some((each) => each.milestone === 'leaderElected' && each.step < step.index);
  const since = step.at - (at(past.steps, act?.step ?? 0)?.at ?? 0);
  return hasLed && act !== undefined && since < shortestTimer;
}

const lastActBefore = ({ past, step }: Event): number =>
  toArray(past.interventions).findLast((each) => each.step < step.index)?.step ?? -1;

/** The elections that servers have started since there was a leader. */
function triedBefore({ past, step }: Event) {
  const earlier = toArray(past.milestones).filter((each) => each.step < step.index);
  const led = earlier.findLastIndex(({ milestone }) => milestone === 'leaderElected');
  return earlier.slice(led + 1).filter(({ milestone }) => milestone === 'campaigned');
}
